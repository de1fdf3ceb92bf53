import type { Hop, JourneyStep } from '#shared/analysis/journey/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { between, type Point, type Segment } from '../base/geometry.ts';
import type { ClusterLayout } from '../cluster/layout.ts';

export type PlacedSeat = Point & { readonly radius: number; readonly group: number };

export type HopPath = Pick<Hop, 'kind' | 'isStopped' | 'wave'> & {
  readonly path: string;
  /** Where the message arrives or is stopped. */
  readonly end: Point;
  /** The cable on which it crosses to another group, from its own end. */
  readonly crossing: Segment | null;
};

/** A stopped message gets this share of the way to the cut, so that those from both sides stay apart. */
const STOP_SHARE = 0.55;

/** As on the live wall, messages go through their group's port. Those that take the same way are drawn once. */
export function hopPathsOf(
  { hops, isolated }: Pick<JourneyStep, 'hops' | 'isolated'>,
  seats: ReadonlyMap<NodeId, PlacedSeat>,
  { cards, cables, smallMap }: ClusterLayout,
): HopPath[] {
  const paths = new Map<string, HopPath>();
  for (const { from, to, ...hop } of hops) {
    const [sender, receiver] = [seats.get(from), seats.get(to)];
    if (sender === undefined || receiver === undefined) continue;
    const [exit = sender, entry = receiver] = [sender, receiver].map(({ group }) => cards[group]?.hall.port);
    const ends = [sender.group, receiver.group];
    const cut = cables.find(({ a, b }) => ends.includes(a) && ends.includes(b))?.mark ?? exit;
    const isInside = sender.group === receiver.group;
    const isStoppedAtNode = hop.isStopped && (isInside || to === isolated);
    const onward = isStoppedAtNode
      ? [entry, between(entry, receiver, STOP_SHARE)]
      : hop.isStopped
        ? [between(exit, cut, STOP_SHARE)]
        : [entry, receiver];
    const points =
      hop.isStopped && from === isolated
        ? [sender, between(sender, exit, STOP_SHARE)]
        : [sender, exit, ...onward];
    const isCrossing = !isInside && !hop.isStopped;
    const crossing: Segment | null = isCrossing && smallMap === null ? [exit, entry] : null;
    // Where the cables are on the small map, a line between two ports would run over other cards.
    const isJump = (point: Point): boolean => smallMap !== null && !isInside && point === entry;
    const path = points
      .map((point, i) => `${i === 0 || isJump(point) ? 'M' : 'L'}${point.x.toFixed(2)} ${point.y.toFixed(2)}`)
      .join('');
    if (!paths.has(path)) paths.set(path, { ...hop, path, end: points.at(-1) ?? receiver, crossing });
  }
  return [...paths.values()];
}
