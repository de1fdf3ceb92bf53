import { expect, test, vi } from 'vitest';
import { paintBars } from '#client/src/diagrams/spacetime/paint-items.ts';

test('an operation is painted on a canvas without roundRect, as in Firefox before 112', () => {
  const methods = ['setLineDash', 'beginPath', 'moveTo', 'arcTo', 'closePath', 'fill', 'stroke'];
  const context = Object.fromEntries(methods.map((name) => [name, vi.fn()]));
  const bar = { operation: { returned: 5, class: 'ok' } };
  const scene = { bars: [{ bar, x: 10, y: 20, width: 6 }], barHeight: 8, rows: { step: 10 } };
  paintBars(context, scene, { palette: { outcome: {}, tint: {} }, chosen: bar });
  // The radius is limited by the narrower side.
  expect(context.arcTo.mock.calls).toEqual([
    [16, 20, 16, 28, 3],
    [16, 28, 10, 28, 3],
    [10, 28, 10, 20, 3],
    [10, 20, 16, 20, 3],
  ]);
  expect(context.fill).toHaveBeenCalledOnce();
});
