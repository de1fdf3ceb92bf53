import type { Simulation } from '../../engine/api.ts';
import { isPartitioned } from '../network/cuts.ts';
import { linksOf } from '../network/links.ts';
import { isRunning } from '../situation.ts';
import type { NetworkState } from './observations.ts';

export function networkOf({ world, now }: Simulation): NetworkState {
  return {
    at: now,
    links: linksOf(world).filter(
      ({ forward, backward }) => forward.state !== 'up' || backward.state !== 'up',
    ),
    isCut: isPartitioned(world),
    isolated:
      world.nodes.find((node) => world.nodes.every((other) => other === node || world.isCut(node, other))) ??
      null,
    down: world.nodes.filter((node) => !isRunning(world, node)),
  };
}
