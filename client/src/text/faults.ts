import { unreachable } from '../../../shared/base/assert.ts';
import type { SideReport } from '../../../shared/analysis/situation.ts';
import type { Flap, Side, Traffic } from '../../../shared/sim/command.ts';
import type { Links, Quality } from '../../../shared/sim/faults.ts';
import type { ShapeName } from '../../../shared/sim/shapes.ts';
import type { FaultKind } from '../moments/faults.ts';

/** A virtual time or duration: `12.4 s`, `3 min 05 s`. */
export function seconds(ms: number): string {
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  const minutes = Math.floor(ms / 60_000);
  return `${minutes} min ${String(Math.floor((ms % 60_000) / 1000)).padStart(2, '0')} s`;
}

/** A latency: exact where a person compares, short where it is long. */
export function latency(ms: number): string {
  return ms < 10_000 ? `${ms} ms` : seconds(ms);
}

/** Parts per million as people say it. */
function share(perMillion: number): string {
  return `${Number((perMillion / 10_000).toFixed(1))} %`;
}

/** A side in few words: that of a command, or one that the cluster has fallen into. */
export function sideName(side: Side | Pick<SideReport, 'nodes' | 'parts'>): string {
  if ('group' in side) return side.group;
  if ('parts' in side && side.parts.length > 0 && side.nodes.length > 1) return side.parts.join(' + ');
  return side.nodes.length <= 4 ? side.nodes.join(' ') : `${side.nodes.length} nodes`;
}

/** A ↔ B, or A → B where only that direction is meant. */
export function linksName({ from, to, oneWay }: Links): string {
  return `${sideName(from)} ${oneWay ? '→' : '↔'} ${sideName(to)}`;
}

function qualityText({ delay, jitter, loss, duplication }: Partial<Quality>): string {
  const parts = [
    delay === undefined ? null : `delay ${delay} ms`,
    jitter === undefined || (jitter === 0 && delay !== undefined) ? null : `jitter ${jitter} ms`,
    loss === undefined ? null : `loss ${share(loss)}`,
    duplication === undefined ? null : `duplication ${share(duplication)}`,
  ];
  return parts.filter((part) => part !== null).join(', ');
}

/** The ways to cut a whole cluster, and what each of them models. */
export const shapeWords: Readonly<Record<ShapeName, { readonly name: string; readonly models: string }>> = {
  halves: {
    name: 'two halves',
    models: 'The link between two equally sized rooms fails, so there may be no majority on either side.',
  },
  minority: {
    name: 'minority and majority',
    models: 'A minority of the nodes loses its uplink. The other side still has a majority.',
  },
  sides: {
    name: 'several sides',
    models: 'A backbone failure leaves several islands, possibly none with a majority.',
  },
  bridge: {
    name: 'a bridge',
    models: 'Two halves can’t reach each other, but one node can still reach both.',
  },
  star: {
    name: 'a star',
    models: 'Every node can reach only one central node, as with a misconfigured hub.',
  },
  ring: {
    name: 'a ring of majorities',
    models: 'Routing partly fails: every node can still reach a majority, but each reaches a different one.',
  },
};

/** How a cut is special: one kind of traffic only, or coming and going. */
export function howText({
  traffic,
  flap,
}: {
  traffic?: Traffic | undefined;
  flap?: Flap | undefined;
}): string {
  const parts = [
    traffic === undefined ? null : `${traffic} only`,
    flap === undefined ? null : `${seconds(flap.down)} down, ${seconds(flap.up)} up`,
  ].filter((part) => part !== null);
  return parts.length === 0 ? '' : ` (${parts.join('; ')})`;
}

/** A clock's drift: empty while it keeps time. */
export function driftText(drift: number | undefined): string {
  return drift === undefined ? '' : `, gaining ${share(drift)}`;
}

/** A fault in words: `Cut Berlin ↔ Paris`. */
export function faultText(what: FaultKind): string {
  switch (what.kind) {
    case 'cut':
      return `Cut ${linksName(what.links)}${howText(what)}${healedText(what.partly)}`;
    case 'shape':
      return `Cut into ${shapeWords[what.shape].name}${howText(what)}${healedText(what.partly)}`;
    case 'sever':
      return `Cut ${what.pairs.map((pair) => pair.join(' → ')).join(', ')}${howText(what)}${healedText(what.partly)}`;
    case 'isolate':
      return `Isolated ${what.node}${healedText(what.partly)}`;
    case 'link':
      return `${linksName(what.links)}: ${qualityText(what.quality)}`;
    case 'crash':
      return `Crashed ${what.node}`;
    case 'pause':
      return `Paused ${what.node}`;
    case 'skew':
      return `Clock of ${what.node} ${what.offset < 0 ? '−' : '+'}${seconds(Math.abs(what.offset))}${driftText(what.drift)}`;
    default:
      return unreachable(what);
  }
}

function healedText(partly: boolean): string {
  return partly ? ' (partly healed)' : '';
}
