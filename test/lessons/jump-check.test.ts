import { expect, test } from 'vitest';
import { JumpCheck } from '#scripts/support/storyboard/jumps.ts';

const picture = (xs: number[], { height = 500, size = 24 } = {}) => ({
  width: 1200,
  height,
  nodes: xs.map((x, i) => ({ id: `n${i + 1}`, x, y: 150, size })),
});

test.each([
  ['stays', 'main', picture([200, 601]), []],
  ['moves', 'main', picture([200, 640]), ['n2 by 40 px']],
  [
    'grows',
    'main',
    picture([200, 600], { size: 26 }),
    ['n1 from 24.0 to 26.0 px', 'n2 from 24.0 to 26.0 px'],
  ],
  ['slides to another side', 'main', picture([600, 200]), []],
  ['moves in a lower box', 'main', picture([200, 640], { height: 300 }), []],
  ['moves in another run', 'fix', picture([200, 640]), []],
])('the storyboard’s jumps, when a node %s', (_, run, second, jumps) => {
  const check = new JumpCheck();
  check.next('main', picture([200, 600]));
  expect(check.next(run, second)).toEqual(jumps);
});
