const counted =
  (one: string, other: string) =>
  (count: number): string =>
    `${count} ${count === 1 ? one : other}`;

export const cellCount = counted('cell', 'cells');
export const cellsAre = counted('cell is', 'cells are');
export const cellsWere = counted('cell was', 'cells were');
export const cellsHave = counted('cell has', 'cells have');
export const strokeCount = counted('stroke', 'strokes');
export const strokesWere = counted('stroke was', 'strokes were');
export const promiseCount = counted('promise', 'promises');

/** `counts`: how many rivals each disputed cell has. */
export function twoOrMore(counts: readonly number[]): string {
  return counts.some((count) => count > 2) ? 'two or more' : 'two';
}

export const RULE = 'The first to paint a cell keeps it.';
