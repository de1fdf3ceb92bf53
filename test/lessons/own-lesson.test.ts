import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { openingOf } from '../../server/classrooms/setup/opening-lesson.ts';
import type { Evidence } from '../../shared/teaching/facts.ts';
import { grade } from '../../shared/teaching/grading.ts';
import { Lesson } from '../../shared/teaching/lesson.ts';
import { pointsOf } from '../../shared/teaching/points.ts';
import { questionOf, rehearsing, scriptsOf } from '../../shared/teaching/scripted-runs.ts';

const page = readFileSync(path.join(import.meta.dirname, '../../docs/lessons.md'), 'utf8');
const [, shown = ''] = /```json\n(.*?)\n```/s.exec(page) ?? [];
const { choices, expected, words, ...rest } = JSON.parse(shown) as Record<string, object>;
const { choices: _, ...otherWords } = words as unknown as Record<string, object>;
const ofChoices = { ...rest, choices, expected, words };
const ofNumber = {
  ...rest,
  number: { min: 0, max: 60, within: 2, of: { divergence: true } },
  expected: 5,
  words: { ...otherWords, unit: 'seconds' },
};
const ofGoal = { ...rest, goal: { mishap: 'stale read' }, words: otherWords };

function play(given: unknown): number | null {
  const lesson = v.parse(Lesson, given);
  const { main } = scriptsOf(lesson);
  if (main === undefined) throw new Error('a lesson without a script');
  const run = rehearsing(main);
  for (;;) {
    const { done, value } = run.next();
    if (done === true) return grade(questionOf(lesson), { main: value as Evidence }).right;
  }
}

test('a lesson can ask for a number, or for something to happen, and its own script gives the answer', () => {
  expect(page).toContain('"number": { "min": 0, "max": 60, "within": 2, "of": { "divergence": true } }');
  expect(Math.abs((play(ofNumber) ?? NaN) - ofNumber.expected)).toBeLessThanOrEqual(2);
  expect(play(ofGoal)).toBe(0);
  expect(play({ ...ofGoal, goal: { mishap: 'double spend' } })).toBeNull();
});

test('for a goal the class is left alone: after the question only the faults of the script happen', () => {
  const kinds = pointsOf(v.parse(Lesson, ofGoal)).map((point) =>
    'happenings' in point
      ? [point.kind, ...point.happenings.map(({ command }) => command.kind)]
      : [point.kind],
  );
  expect(kinds).toEqual([['before', 'operate'], ['ask'], ['during', 'cut'], ['after', 'heal'], ['grade']]);
});

test.each([
  [{ ...rest, expected: 0, words }, 'lesson.choices: there must be either choices, a number or a goal'],
  [{ ...ofGoal, choices }, 'lesson.choices: there must be either choices, a number or a goal'],
  [{ ...ofChoices, words: otherWords }, 'lesson.words.choices: there must be one for each of the choices'],
  [{ ...ofChoices, expected: 3 }, 'lesson.expected: must be the place of a choice, from 0'],
  [{ ...ofGoal, expected: 0 }, 'lesson.expected: must be given, but not for a goal'],
  [{ ...ofNumber, number: { min: 9, max: 3 } }, 'lesson.number.max: must be larger than min'],
  [
    { ...ofNumber, number: { min: 0, max: 3, of: { tok: {} } } },
    'lesson.number.of: must be one of ops, share',
  ],
  [{ ...ofChoices, choices: [{ ops: {} }, { opps: {} }, { ops: {} }] }, 'lesson.choices.1'],
])('a mistake is named with its place: %#', (given, message) => {
  expect(() => openingOf(given)).toThrow(message);
});
