import type { Point, Score } from '#shared/challenges/class/round.ts';

/** The points that have one score, and so share a marker. */
export type Spot = { readonly key: string; readonly points: readonly [Point, ...Point[]] };

export function spotsOf(points: readonly Point[]): Spot[] {
  const spots = new Map<string, Spot>();
  for (const point of points.toSorted((a, b) => a.answered - b.answered || a.staleReads - b.staleReads)) {
    const key = keyOf(point);
    const known = spots.get(key)?.points;
    spots.set(key, { key, points: known === undefined ? [point] : [...known, point] });
  }
  return [...spots.values()];
}

/** The next different run with the same score, in a cycle; undefined if there is none. */
export function nextAtSpot(points: readonly Point[], current: Point): Point | undefined {
  const same = points.filter((point) => keyOf(point) === keyOf(current));
  const next = same[(same.findLastIndex(({ run }) => run === current.run) + 1) % same.length];
  return next?.run === current.run ? undefined : next;
}

function keyOf({ answered, staleReads }: Score): string {
  return `${answered} ${staleReads}`;
}
