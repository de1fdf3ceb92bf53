import {
  contains,
  fitInto,
  grown,
  overlap,
  pointAt,
  type Box,
  type Path,
  type Size,
} from '../../base/geometry.ts';

export type Label = {
  readonly key: string;
  readonly size: Size;
  /** The drawn part of the arc that it names. */
  readonly path: Path;
  /** Where on the path it belongs, from 0 to 1. */
  readonly share: number;
  /** The arcs that it should not seem to name. */
  readonly others: readonly Path[];
};

/** How far a label may move along its arc, the best first. */
const SHIFTS = [0, 0.1, -0.1, 0.2, -0.2, 0.28, -0.28, 0.35, -0.35];

/** Puts each label on its arc, inside the lane. One that would cover something is left out; it still travels. */
export function placeLabels(
  labels: readonly Label[],
  lane: Box,
  obstacles: readonly Box[],
  partitions: readonly Box[],
): Map<string, Box> {
  const placed = new Map<string, Box>();
  for (const { key, size, share, path, others } of labels) {
    if (size.width > lane.width + 0.1 || size.height > lane.height) continue;
    const taken = [...obstacles, ...placed.values()];
    const free = SHIFTS.map((shift) => fitInto(lane, pointAt(path, share + shift), size)).filter((box) =>
      taken.every((other) => overlap(grown(box, 0.05), other) === 0),
    );
    const coveredBy = (box: Box): number =>
      others.filter((other) => other.some((point) => contains(grown(box, 0.1), point))).length +
      partitions.filter((partition) => overlap(box, partition) > 0).length;
    const [best] = free.sort((a, b) => coveredBy(a) - coveredBy(b));
    if (best !== undefined) placed.set(key, best);
  }
  return placed;
}
