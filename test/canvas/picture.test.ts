import { expect, test } from 'vitest';
import { cellKey, cellNumbers, cellOf } from '../../shared/canvas/picture.ts';
import { LOBBY, withNewPicture } from '../../shared/canvas/round.ts';
import { stencilCells, viewportAround, viewportCells } from '../../shared/canvas/stencils.ts';

test.each([12, 18, 19, 30, 150, 300, 1000])(
  '%i painters can about finish two overlapping stencils',
  (painters) => {
    const { picture, budget } = withNewPicture(LOBBY, 'paint', painters);
    const { size } = picture;
    const [house, heart] = [stencilCells('house', size), stencilCells('heart', size)];
    expect(Math.abs((painters * budget) / (house.length + heart.length) - 1)).toBeLessThan(0.2);
    expect(house.filter((cell) => heart.includes(cell)).length).toBeGreaterThan(house.length / 2);
    for (const cell of cellNumbers(size)) {
      const viewport = viewportAround(cell, size);
      expect(viewport.span).toBeLessThanOrEqual(9);
      expect(viewportCells(viewport, size)).toContain(cell);
      expect(cellOf(cellKey(picture, cell), picture)).toBe(cell);
    }
  },
);

test.each(['colour', 'pic2-7x7-r1c1', 'pic1-7x7-r8c1', 'pic1-7x7-r0c1', 'pic1-7x8-r1c1'])(
  '%s is no cell',
  (key) => {
    expect(cellOf(key, { number: 1, size: 7 })).toBeNull();
  },
);
