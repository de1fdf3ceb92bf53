import { expect, test } from 'vitest';
import type { JudgedRead } from '#shared/boards/reads/model.ts';
import { judgeOf, summarize, harmToRead, isAsHarmed } from '#shared/boards/reads/results.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';

const operation = (fields: object) => ({ key: 'price', class: 'ok', ...fields }) as OperationRecord;
const bid = (value: number, returned: number, applied = true) =>
  operation({ kind: 'cas', value, invoked: returned - 300, returned, result: { applied, revision: value } });
const read = (value: number | null, invoked: number, returned: number) =>
  operation({ kind: 'read', invoked, returned, result: { value, revision: value ?? 1 } });
const judge = judgeOf([bid(20, 1000), bid(25, 4000), bid(30, 7000), bid(99, 7500, false)], 20_000);

test('a read is stale only if it lacks a bid that was confirmed before it began', () => {
  expect(judge(read(20, 3900, 4400))).toMatchObject({ verdict: 'fresh', truth: 20, waitMs: 500 });
  expect(judge(read(25, 3900, 3900))).toMatchObject({ verdict: 'fresh', truth: 25 });
  expect(judge(read(30, 8000, 8000))).toMatchObject({ verdict: 'fresh' });
  expect(judge(read(20, 8000, 8000))).toMatchObject({
    verdict: 'stale',
    told: 20,
    truth: 30,
    behindMs: 4000,
  });
  expect(judge(read(null, 1100, 1100))).toMatchObject({ verdict: 'stale', told: null, truth: 20 });
});

test('a read that never ends is an error', () => {
  const pending = operation({ kind: 'read', invoked: 5000, returned: null, class: 'info', result: null });
  expect(judge(pending)).toMatchObject({ verdict: 'error', truth: 25, waitMs: 15_000 });
});

test('a fault is blamed only for harm that the replay lacks, and never for replication lag', () => {
  const [behind, lagging] = [judge(read(20, 8000, 8000)), judge(read(20, 4100, 4100))];
  expect(['fresh', 'lagging', 'stale'].map((control) => isAsHarmed(behind, control))).toEqual([
    false,
    false,
    true,
  ]);
  expect([harmToRead(behind), harmToRead(lagging)]).toEqual(['stale', null]);
  const failed = { ...behind, verdict: 'error' } as const;
  expect(['fresh', 'error', undefined].map((control) => isAsHarmed(failed, control))).toEqual([
    false,
    true,
    true,
  ]);
});

test('the typical wait is the median of the answers, and the replay’s lag counts as stale', () => {
  const reads = [300, 100, 200, 10_000, 10_000].map((waitMs): JudgedRead => [
    'cut',
    'majority',
    waitMs < 10_000 ? 'fresh' : 'error',
    20,
    20,
    waitMs,
    false,
  ]);
  expect(summarize(reads, ['lagging', 'stale', 'error', 'fresh'], [])).toMatchObject({
    cut: { majority: { fresh: 3, errors: 2, medianMs: 200, longestMs: 10_000 } },
    control: { stale: 2, errors: 1 },
  });
});
