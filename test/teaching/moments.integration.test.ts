import { describe, expect, test } from 'vitest';
import { randomAt } from '#shared/base/random.ts';
import { moments } from '#shared/teaching/exercises/moments.ts';
import {
  answerOf,
  IMPOSSIBLE,
  latestWrite,
  moveMoment,
  onGrid,
  POSSIBLE,
} from '#shared/teaching/exercises/placement.ts';
import { BUILT_IN, check } from '../lessons/support.ts';

const file = BUILT_IN.find(({ id }) => id === '36-could-one-copy');
const { lesson, rehearsal } = check(file);
const formOf = (run: string) => moments.form({ run }, {}, lesson);
const prepare = (run: string, runs = rehearsal.runs) =>
  moments.prepare({ run }, { lesson, runs }, formOf(run));
const closed = { entries: [], earlier: new Map() };
const isRight = (prepared, answer) => moments.marking.isRight(prepared, answer);

function allPlacements([span, ...rest]): number[][] {
  if (span === undefined) return [[]];
  const slots = Array.from({ length: span.until - span.from + 1 }, (_, i) => span.from + i);
  return allPlacements(rest).flatMap((others) =>
    slots.filter((slot) => !others.includes(slot)).map((slot) => [slot, ...others]),
  );
}

describe.each([
  ['overlap', true],
  ['careful', true],
  ['stale', false],
  ['main', false],
])('the history %s', (run, isPossible) => {
  const prepared = prepare(run);
  const { requests } = prepared.task;

  test('is graded as the copy on the phone shows, wherever the moments are', () => {
    const all = allPlacements(requests);
    const accepted = all.filter((placement) => isRight(prepared, answerOf(placement)));
    expect(accepted).toEqual(
      all.filter((placement) =>
        requests.every(({ value }, i) => latestWrite(requests, placement, placement[i])?.value === value),
      ),
    );
    expect(accepted.length > 0).toBe(isPossible);
  });

  test('is graded by the choice alone if no moment is placed', () => {
    expect(isRight(prepared, [POSSIBLE, 0, 0, 0, 0, 0, 0])).toBe(isPossible);
    expect(isRight(prepared, [IMPOSSIBLE])).toBe(!isPossible);
  });

  test('does not give its answer away', () => {
    expect(JSON.stringify(moments.task(prepared, null, closed.earlier))).not.toMatch(/possible|isExplained/i);
  });
});

test('moments outside their bars, or on top of each other, are wrong', () => {
  const prepared = prepare('overlap');
  const [red, green, early, late] = moments.outcome(prepared, { answer: null }, closed).solution;
  const answers = [
    [red, green, early, late],
    [red, green, early, 60],
    [red, early, early, late],
  ].map(answerOf);
  const entries = [...answers, [IMPOSSIBLE], null].map((answer) => ({ answer }));
  expect(moments.results(prepared, { ...closed, entries }, null).counts).toEqual({
    solved: 1,
    misplaced: 2,
    impossible: 1,
  });
});

test('every linearizable history has a solution on the grid, and no other has', () => {
  const verdicts = new Set<boolean>();
  for (let seed = 0; seed < 400; seed++) {
    const operations = Array.from({ length: 2 + (seed % 5) }, (_, i) => {
      const [invoked, took, value] = [6, 6, 2].map((size, part) => randomAt(seed, 3 * i + part) % size);
      const kind = i % 2 === 0 ? 'write' : 'read';
      return {
        id: `r${i}`,
        node: `n${i}`,
        key: 'x',
        class: 'ok',
        kind,
        value,
        invoked,
        returned: invoked + took,
        result: { value },
      };
    });
    const prepared = prepare('main', { main: { operations } });
    const { isPossible, solution } = moments.outcome(prepared, { answer: null }, closed);
    expect(isRight(prepared, answerOf(solution)), `seed ${seed}`).toBe(isPossible);
    verdicts.add(isPossible);
  }
  expect(verdicts.size).toBe(2);
});

test('the widest grid fits in an answer', () => {
  const { details } = formOf('main');
  const ends = onGrid(details.map(() => ({ from: 0, until: 1 }))).map(({ until }) => until);
  expect(Math.max(...answerOf(ends))).toBeLessThan(details[0]);
});

test('a moment stays in its bar, and jumps over other moments', () => {
  const spans = [
    { from: 2, until: 6 },
    { from: 0, until: 9 },
  ];
  expect(moveMoment(spans, [3, 4], 0, 4)).toEqual([5, 4]);
  expect(moveMoment(spans, [5, 4], 0, 4)).toEqual([3, 4]);
  expect(moveMoment(spans, [5, 4], 0, -9)).toEqual([2, 4]);
  expect(moveMoment(spans, [3, 6], 0, 9)).toEqual([5, 6]);
});

test('a run that cannot be a puzzle is refused', () => {
  const steps = [...file.runs.overlap.steps, { at: 9000, do: 'read', node: 'n1', key: 'size' }];
  expect(() => check({ ...file, runs: { ...file.runs, overlap: { steps } } })).toThrow(
    /to place moments, a run needs/,
  );
});
