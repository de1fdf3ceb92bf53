import { expect, test } from 'vitest';
import { stepCaption } from '#shared/teaching/planning/step-caption.ts';

const [from, to] = [{ group: 'A' }, { group: 'B' }];

test.each([
  [null, 'The links work again.'],
  [{ from, to, oneWay: false }, 'The link between group A and group B works again.'],
  [{ from, to, oneWay: true }, 'Messages from group A reach group B again.'],
])('the caption of a heal names only the links that it heals: %j', (between, caption) => {
  expect(stepCaption({ kind: 'heal', between })).toBe(caption);
});
