import { expect, test } from 'vitest';
import { ActiveTime } from '#client/src/pages/replay/active-time.ts';

test('idle stretches take no room on the timeline, and playing skips them', () => {
  const time = new ActiveTime([60_000, 10_000, 12_000], 600_000);
  expect(time.length).toBe(10_000);
  expect([0, 15_000, 40_000, 60_000, 600_000].map((at) => time.positionOf(at))).toEqual([
    0, 6000, 6000, 7000, 10_000,
  ]);
  expect([0, 7000, 10_000].map((position) => time.timeAt(position))).toEqual([9000, 60_000, 63_000]);
  expect([0, 11_000, 15_000, 63_000].map((at) => time.next(at))).toEqual([9000, 11_000, 59_000, Infinity]);
});

test('a run without events keeps all its time', () => {
  expect(new ActiveTime([], 5000).timeAt(1234)).toBe(1234);
});
