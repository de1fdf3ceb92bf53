/** The least distance between two moments, by their indices. In em. */
export type Room = { readonly from: number; readonly until: number; readonly least: number };

export type Spacing = {
  /** For each gap between two moments, its share of the spare room. All are positive. */
  readonly weights: readonly number[];
  /** The least width of a gap, which keeps the order of two moments visible. */
  readonly step: number;
  readonly rooms: readonly Room[];
};

/** The position of each moment. The last is at `length`, or beyond it if the rooms do not fit. */
export function spread(spacing: Spacing, length: number): number[] {
  const tight = packed(spacing, 0);
  if ((tight.at(-1) ?? 0) >= length) return tight;
  let [low, high] = [0, length / Math.max(...spacing.weights)];
  while (high - low > 0.001) {
    const middle = (low + high) / 2;
    if ((packed(spacing, middle).at(-1) ?? 0) <= length) low = middle;
    else high = middle;
  }
  return packed(spacing, low);
}

/** The mean of the earliest and the latest positions: it has every room, and shares out the slack inside each. */
function packed({ weights, step, rooms }: Spacing, stretch: number): number[] {
  const gaps = weights.map((weight) => Math.max(step, stretch * weight));
  const last = gaps.length;
  const mirrored = rooms.map(({ from, until, least }) => ({ from: last - until, until: last - from, least }));
  const early = earliest(gaps, rooms);
  const fromEnd = earliest([...gaps].reverse(), mirrored).reverse();
  return early.map((position, i) => (position + (early[last] ?? 0) - (fromEnd[i] ?? 0)) / 2);
}

function earliest(gaps: readonly number[], rooms: readonly Room[]): number[] {
  const positions = [0];
  for (const [i, gap] of gaps.entries()) {
    const required = rooms
      .filter(({ from, until }) => until === i + 1 && from < until)
      .map(({ from, least }) => (positions[from] ?? 0) + least);
    positions.push(Math.max((positions[i] ?? 0) + gap, ...required));
  }
  return positions;
}
