import { expect, test } from 'vitest';
import { SIZE_MAX } from '#shared/boards/canvas/picture.ts';
import { SIZE_MIN, sizingFor } from '#shared/boards/canvas/sizing.ts';
import { stencilCells } from '#shared/boards/canvas/stencils.ts';

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);
const STENCILS = new Map(
  range(SIZE_MIN, SIZE_MAX).map((size) => [size, [stencilCells('house', size), stencilCells('heart', size)]]),
);

/** The share of its strokes that each of the two groups needs for its stencil. */
function sharesOf(...painters: number[]) {
  const { size, budget } = sizingFor(painters.map((count, i) => ({ group: 'AB'[i], painters: count })));
  return { budget, shares: STENCILS.get(size).map((cells, i) => cells.length / (painters[i] * budget)) };
}

test('from 12 to 1,200 painters, each side needs about 80% of its strokes', () => {
  for (const painters of range(12, 1200)) {
    const inA = Math.round(0.4 * painters);
    const { budget, shares } = sharesOf(inA, painters - inA);
    for (const share of shares) expect(Math.abs(share - 0.78), `${painters} painters`).toBeLessThan(0.13);
    expect(budget).toBeLessThanOrEqual(6);
    expect(budget).toBeGreaterThanOrEqual(painters <= 300 ? 3 : 2);
  }
});

test.each([
  [5, 5],
  [15, 15],
  [60, 60],
  [10, 40],
])('groups of %i and %i can both finish their stencils', (inA, inB) => {
  expect(Math.max(...sharesOf(inA, inB).shares)).toBeLessThanOrEqual(1);
});

test('an empty class gets the smallest picture', () => {
  expect(sizingFor([{ group: 'A', painters: 0 }]).size).toBe(SIZE_MIN);
});

test('at every size, most of the house and about half of the heart are contested', () => {
  for (const [size, [house, heart]] of STENCILS) {
    const shared = new Set(house).size + new Set(heart).size - new Set([...house, ...heart]).size;
    expect(shared / house.length, `size ${size}`).toBeGreaterThan(0.65);
    expect(shared / heart.length, `size ${size}`).toBeGreaterThan(0.45);
  }
});

test('at every size, the heart has two lobes and no hole, and the house has a door', () => {
  for (const [size, stencils] of STENCILS) {
    const [house, heart] = stencils.map((cells) => {
      const painted = new Set(cells);
      const rowAt = (row: number) => range(0, size - 1).map((i) => (painted.has(row * size + i) ? 'X' : '.'));
      const runs = range(0, size - 1).map((row) => rowAt(row).join('').match(/X+/g)?.length ?? '');
      return runs.join('');
    });
    expect(heart, `size ${size}`).toMatch(/^2+1+$/);
    expect(house, `size ${size}`).toMatch(/^1+2+$/);
  }
});
