import type { Hop } from '#shared/analysis/journey/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { between, type Point } from '../base/geometry.ts';
import type { ClusterLayout } from '../cluster/layout.ts';

export type PlacedSeat = Point & { readonly radius: number; readonly group: number };

/** `end`: where the message arrives or is stopped. */
export type HopPath = Pick<Hop, 'kind' | 'isStopped' | 'wave'> & {
  readonly path: string;
  readonly end: Point;
};

/** A stopped message gets this share of the way to the cut, so that those from both sides stay apart. */
const STOP_SHARE = 0.55;

/** Between groups, messages go through the ports and the cable. Those that take the same way are drawn once. */
export function hopPathsOf(
  hops: readonly Hop[],
  seats: ReadonlyMap<NodeId, PlacedSeat>,
  { cards, cables }: ClusterLayout,
): HopPath[] {
  const paths = new Map<string, HopPath>();
  for (const { from, to, ...hop } of hops) {
    const [sender, receiver] = [seats.get(from), seats.get(to)];
    if (sender === undefined || receiver === undefined) continue;
    const [exit = sender, entry = receiver] = [sender, receiver].map(({ group }) => cards[group]?.hall.port);
    const ends = [sender.group, receiver.group];
    const cut = cables.find(({ a, b }) => ends.includes(a) && ends.includes(b))?.mark ?? exit;
    const inside = [sender, hop.isStopped ? between(sender, receiver, STOP_SHARE) : receiver];
    const across = hop.isStopped
      ? [sender, exit, between(exit, cut, STOP_SHARE)]
      : [sender, exit, entry, receiver];
    const points = sender.group === receiver.group ? inside : across;
    const path = `M${points.map(({ x, y }) => `${x.toFixed(2)} ${y.toFixed(2)}`).join('L')}`;
    if (!paths.has(path)) paths.set(path, { ...hop, path, end: points.at(-1) ?? receiver });
  }
  return [...paths.values()];
}
