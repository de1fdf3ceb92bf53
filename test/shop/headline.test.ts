import { expect, test } from 'vitest';
import { byFeature } from '#shared/boards/shop/design.ts';
import { shoppingHeadline } from '#shared/boards/shop/headline.ts';

const DESIGN = { ...byFeature(() => 'ap' as const), stock: 'cp' } as const;
const side = (name: string, hasMajority: boolean, isServed: boolean) => ({
  name,
  hasMajority,
  isServed,
  errands: byFeature(() => ({ waiting: 1, confirmed: 0, refused: 0, errors: 0, unanswered: 0, retried: 0 })),
});

test.each([
  ['no majority', false],
  ['a majority, but no route to the leader', true],
])('the headline names a side with %s', (_, hasMajority) => {
  expect(shoppingHeadline([side('A', true, true), side('B', hasMajority, false)], DESIGN)).toEqual({
    kind: 'blocked',
    sides: 2,
    blocked: ['B'],
    features: ['stock'],
    lacksMajority: !hasMajority,
  });
});
