import { render, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import AnswerList from '#client/src/features/story/AnswerList.svelte';
import { totalNotes } from '#client/src/features/story/own-marks.ts';
import { questionsOf } from '#client/src/features/story/questions.ts';
import { freePlay, ownStoryOf } from './story-fixture.ts';

/** The student was right at first, and changed to a wrong answer. */
const QUESTION = {
  number: 1,
  act: 1,
  lesson: null,
  lessonTitle: null,
  text: 'Which side can write?',
  kind: 'choice',
  choices: ['Three', 'Two'],
  unit: '',
  gradable: true,
  right: [1, 0],
  found: null,
  by: null,
  why: null,
  mine: [0, 1],
  isRight: false,
  votes: null,
};
const MARK = {
  number: 1,
  text: QUESTION.text,
  cell: '-',
  first: 'Three',
  last: 'Two',
  right: ['Three'],
  isCounted: true,
  hasPoint: false,
  vote: 'last',
  corrected: [],
};

function ownWith(mark: object, marks: object = {}) {
  const answers = [{ ...MARK, ...mark }];
  return {
    ...ownStoryOf([QUESTION]),
    marks: { counts: 'last', total: 4, outOf: 5, isPartial: false, answers, ...marks },
  };
}

test.each([
  [{}, /^Wrong .* your last answer counts\.$/],
  [{ cell: '+', hasPoint: true, vote: 'first' }, /^Right .* your first answer counts\.$/],
  [{ hasPoint: true }, /^Wrong .* You get a point for answering\.$/],
  [{ hasPoint: true, isGiven: true }, /^Wrong .* Your teacher gave you this point\.$/],
  [{ cell: '+', hasPoint: true, isForAnswering: true }, /^Right (?!.*answer counts)/],
  [{ isCounted: false }, /^Wrong .* does not count towards your marks\.$/],
  [{ isCounted: false, corrected: ['isCounted'] }, /Your teacher left this question out of the marks\.$/],
])('a student’s answer agrees with its cell %j', (mark, expected) => {
  const chapter = freePlay(1);
  render(AnswerList, { questions: questionsOf(chapter, [chapter], ownWith(mark)), isBrief: true });
  expect(screen.getByRole('listitem').textContent.replace(/\s+/g, ' ').trim()).toMatch(expected);
});

test('the total is the table’s, and comes with its rule and the teacher’s corrections', () => {
  const textsOf = (own) => totalNotes(own).map(({ text }) => text);
  expect(textsOf(ownWith({ corrected: ['right'] }))).toEqual([
    'Your answers: 4 of 5 right',
    'If you voted twice on a question, your last answer counts.',
    '“Which side can write?” Your teacher set the right answer to “Three”.',
  ]);
  expect(textsOf(ownWith({}, { counts: 'any' }))).toEqual([
    'You answered 4 of 5 questions',
    'Any answer earns a point, right or wrong.',
  ]);
  expect(textsOf(ownWith({ hasPoint: true }))[0]).toBe('Your points: 4 of 5');
  expect(textsOf(ownWith({}, { isPartial: true }))).toEqual([
    expect.stringMatching(/Your total appears here once your teacher confirms/),
  ]);
});
