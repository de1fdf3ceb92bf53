import { expect, test } from 'vitest';
import { startTimeOf } from '#client/src/pages/replay/start-time.ts';
import { CUT_AB } from './console-support.ts';

const seat = { kind: 'seat', node: 'n1', by: 'student' } as const;
const operate = { kind: 'operate', node: 'n1', operation: { kind: 'read', key: 'colour' } } as const;
const entriesOf = (...commands: [number, object][]) => ({
  entries: commands.map(([at, command], i) => ({ seq: i + 1, at, ref: null, command })) as never,
});

test('a replay opens shortly before the first fault, or the first request', () => {
  expect(startTimeOf(entriesOf([500, seat], [9000, operate], [60_000, CUT_AB]))).toBe(58_000);
  expect(startTimeOf(entriesOf([500, seat], [9000, operate]))).toBe(7000);
  expect(startTimeOf(entriesOf([500, seat], [900, operate]))).toBe(0);
  expect(startTimeOf(entriesOf([500, seat]))).toBe(0);
});
