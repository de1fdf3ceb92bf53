import { describe, expect, test } from 'vitest';
import { MODELS } from '#shared/checker/history.ts';
import { isLinearizable, partition, violationOf } from '#shared/checker/linearizable.ts';
import { explain, upTo, relaxAllBut } from '#shared/checker/witness.ts';
import {
  firstDisagreement,
  judgeLinearizable,
  linearizability,
  OF_SUMS,
  oneOrder,
  prepareLines,
  WEAKER,
  weakerCollections,
  weakerLocks,
  weakerRegisters,
  weakerSums,
  type Judge,
} from '../support/checker/agreement.ts';
import { randomHistory } from '../support/checker/random-history.ts';
import { createChance } from '../support/runs.ts';
import { sweepSize } from '../support/sweep.ts';

test('linearizability agrees with brute force on small histories of every data type', () => {
  const seen = new Map<string, number>();
  expect(firstDisagreement(linearizability(), { first: 1, count: sweepSize(20_000, 7000) }, seen)).toBeNull();
  for (const model of MODELS) {
    expect(seen.get(`${model} ok`), model).toBeGreaterThan(100);
    expect(seen.get(`${model} violated`), model).toBeGreaterThan(100);
  }
});

test('weak models agree with brute force on small register histories', () => {
  const seen = new Map<string, number>();
  expect(firstDisagreement(weakerRegisters, { first: 1, count: sweepSize(2000, 500) }, seen)).toBeNull();
  for (const [name, count] of seen) expect(count, name).toBeGreaterThan(10);
});

test('weak models agree with brute force on small set and list histories', () => {
  const seen = new Map<string, number>();
  expect(firstDisagreement(weakerCollections, { first: 1, count: sweepSize(2000, 1400) }, seen)).toBeNull();
  for (const model of WEAKER) {
    expect(seen.get(`${model} ok`), model).toBeGreaterThan(10);
    expect(seen.get(`${model} violated`), model).toBeGreaterThan(10);
  }
});

test('weak models agree with brute force on small counter and bank histories', () => {
  const seen = new Map<string, number>();
  expect(firstDisagreement(weakerSums, { first: 1, count: sweepSize(2000, 500) }, seen)).toBeNull();
  for (const model of OF_SUMS) {
    expect(seen.get(`counter ${model} ok`), model).toBeGreaterThan(10);
    expect(seen.get(`counter ${model} violated`), model).toBeGreaterThan(10);
    expect(seen.get(`bank ${model} violated`), model).toBeGreaterThan(10);
  }
});

test('weak models agree with brute force on small lock histories', () => {
  const seen = new Map<string, number>();
  expect(firstDisagreement(weakerLocks, { first: 1, count: sweepSize(2000, 500) }, seen)).toBeNull();
  for (const model of WEAKER.filter((each) => each !== 'eventual')) {
    expect(seen.get(`${model} ok`), model).toBeGreaterThan(10);
    expect(seen.get(`${model} violated`), model).toBeGreaterThan(10);
  }
});

test('sequential consistency agrees with brute force on small histories of every data type', () => {
  const seen = new Map<string, number>();
  expect(firstDisagreement(oneOrder, { first: 1, count: sweepSize(3000, 1200) }, seen)).toBeNull();
  for (const model of MODELS) {
    expect(seen.get(`${model} ok`), model).toBeGreaterThan(10);
    expect(seen.get(`${model} violated`), model).toBeGreaterThan(10);
  }
});

test.each([7440, 21_503, 44_372])(
  'seed %i, a bank history that was once misjudged, agrees with brute force',
  (seed) => {
    expect(firstDisagreement(oneOrder, { first: seed, count: 1 })).toBeNull();
  },
);

describe('the comparison catches a faulty checker', () => {
  const wrong: readonly (readonly [string, Judge])[] = [
    [
      'equal times as one after the other',
      (model, lines) =>
        judgeLinearizable(
          model,
          lines.map((line) => {
            const call = 2 * line.call + 1;
            return { ...line, call, ret: line.ret === null ? null : Math.max(call, 2 * line.ret) };
          }),
        ),
    ],
    [
      'unknown outcomes as failures',
      (model, lines) =>
        judgeLinearizable(
          model,
          lines.filter(({ status }) => status !== 'info'),
        ),
    ],
    [
      'failures as unknown outcomes',
      (model, lines) =>
        judgeLinearizable(
          model,
          lines.map((line) => (line.status === 'fail' ? { ...line, status: 'info', ret: null } : line)),
        ),
    ],
    ['the last operation not at all', (model, lines) => judgeLinearizable(model, lines.slice(0, -1))],
    [
      'every answer as true',
      (model, lines) =>
        judgeLinearizable(
          model,
          lines.filter(({ op }) => op !== 'read'),
        ),
    ],
  ];

  test.each(wrong)('that judges %s', (_, judge) => {
    expect(firstDisagreement(linearizability(judge), { first: 1, count: 5000 })).not.toBeNull();
  });
});

test('a witness is a violation, and relaxing any one of its operations makes it legal', () => {
  let witnesses = 0;
  for (let seed = 1; witnesses < sweepSize(400); seed++) {
    const model = MODELS[seed % MODELS.length] ?? 'register';
    const history = prepareLines(model, randomHistory(model, createChance(seed)));
    for (const part of partition(model, history.operations)) {
      const violation = violationOf(model, part, 100_000);
      if (violation === null) continue;
      witnesses++;
      const { operations, brokenAt } = explain(violation);
      const lines = new Set(operations.map(({ at }) => at));
      const known = upTo(part, brokenAt);
      const witness = known.filter(({ at }) => lines.has(at));
      const legal = (kept: typeof witness) =>
        isLinearizable(model, relaxAllBut(known, new Set(kept)), 100_000);
      expect(legal(witness), `seed ${seed}`).toBe(false);
      for (const left of witness) {
        expect(legal(witness.filter((each) => each !== left)), `seed ${seed} without line ${left.at}`).toBe(
          true,
        );
      }
    }
  }
});
