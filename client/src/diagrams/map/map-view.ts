import type { NetworkAccount } from '../../../../shared/analysis/network/account.ts';
import { isBroken, type GroupLink } from '../../../../shared/analysis/network/links.ts';
import type { Simulation } from '../../../../shared/engine/api.ts';
import type { MapLink, MapView, Service, TrafficState } from './model.ts';

const SERVICES = { can: 'yes', partly: 'partly', 'not yet': 'no', cannot: 'no' } as const;

/**
 * What the map draws of an account, which judges writes. `atLeast`: the service that any running node gives, on a board
 * whose requests do not all need what a write needs.
 */
export function mapViewOf({ groups, links }: NetworkAccount, atLeast: Service = 'no'): MapView {
  return {
    groups: groups.map(({ name, leaders, ability, obstacle }) => {
      const isRaised = obstacle !== 'down' && (atLeast === 'yes' || SERVICES[ability] === 'no');
      const service = isRaised ? atLeast : SERVICES[ability];
      return { name, leaders, service, obstacle: service === 'yes' ? null : obstacle };
    }),
    links: links.map(mapLinkOf),
  };
}

/** Any running node answers a local read, and the shop's requests to its AP store. */
export function leastServiceOf({ header }: Simulation): Service {
  return header.setup === 'reads' || header.setup === 'shop' ? 'partly' : 'no';
}

/** `isNow`: the picture shows the present of a live class. */
export function trafficOf(simulation: Simulation, isNow: boolean): TrafficState {
  return isNow && !simulation.class.held ? 'moving' : 'still';
}

function mapLinkOf(link: GroupLink): MapLink {
  const { from, to, forward, backward } = link;
  return {
    a: from,
    b: to,
    state: stateOf(link),
    delay: Math.max(forward.delayMs ?? 0, backward.delayMs ?? 0),
    loss: Math.max(forward.loss, backward.loss),
  };
}

function stateOf({ forward, backward }: GroupLink): MapLink['state'] {
  if (forward.state === 'cut' && backward.state === 'cut') return 'cut';
  if (forward.state === 'cut' && !isBroken(backward)) return 'backward';
  if (backward.state === 'cut' && !isBroken(forward)) return 'forward';
  if (forward.state === 'flapping' || backward.state === 'flapping') return 'flapping';
  return isBroken(forward) || isBroken(backward) ? 'partly' : 'up';
}
