import { expect, test } from 'vitest';
import { cellKey, cellNumbers, cellOf, SIZE_MAX } from '#shared/boards/canvas/picture.ts';
import { viewportAround, viewportCells } from '#shared/boards/canvas/stencils.ts';

test.each([7, 9, 10, 17, 29, SIZE_MAX])('a phone can reach every cell of a picture of size %i', (size) => {
  const picture = { number: 1, size };
  for (const cell of cellNumbers(size)) {
    const viewport = viewportAround(cell, size);
    expect(viewport.span).toBeLessThanOrEqual(9);
    expect(viewportCells(viewport, size)).toContain(cell);
    expect(cellOf(cellKey(picture, cell), picture)).toBe(cell);
  }
});

test.each(['colour', 'pic2-7x7-r1c1', 'pic1-7x7-r8c1', 'pic1-7x7-r0c1', 'pic1-7x8-r1c1'])(
  '%s is no cell',
  (key) => {
    expect(cellOf(key, { number: 1, size: 7 })).toBeNull();
  },
);
