import { expect, test } from 'vitest';
import { parseDecimal } from '#client/src/text/decimal.ts';

test.each([
  ['15,5', 15.5],
  [' 15.5 ', 15.5],
  ['0,125', 0.125],
  [',5', 0.5],
  ['−３', -3],
  ['٧٫٥', 7.5],
  ['1,500', null],
  ['1.000,5', null],
  ['1e3', null],
  ['15 s', null],
  ['', null],
])('%j is %j', (text, number) => {
  expect(parseDecimal(text)).toBe(number);
});
