import * as v from 'valibot';
import { expect, test } from 'vitest';
import {
  GOALS,
  MEASURES,
  questionFrom,
  type QuestionDraft,
} from '../../client/src/console/lesson/own-question.ts';
import { Question } from '../../shared/teaching/question.ts';

const draft: QuestionDraft = {
  kind: 'choice',
  text: ' Who wins? ',
  choices: ['A', ' ', 'B'],
  min: '0',
  max: '100',
  within: '5',
  measure: 'ok',
  unit: 'requests',
  goal: 'stale',
};

test('what an instructor types becomes a question that the server takes, or none', () => {
  const questions = [
    questionFrom(draft),
    ...Object.keys(GOALS).map((goal) => questionFrom({ ...draft, kind: 'goal', goal: goal as never })),
    ...['none', ...Object.keys(MEASURES)].map((measure) =>
      questionFrom({ ...draft, kind: 'number', measure: measure as never }),
    ),
  ];
  for (const question of questions) expect(v.safeParse(Question, question).issues).toBeUndefined();
  expect(questions[0]).toEqual({ text: 'Who wins?', choices: [{ text: 'A' }, { text: 'B' }] });
  const wrong: Partial<QuestionDraft>[] = [
    { text: ' ' },
    { choices: ['A', ''] },
    { kind: 'number', min: '5', max: '5' },
    { kind: 'number', max: '1.5' },
    { kind: 'number', within: '-1' },
  ];
  expect(wrong.map((change) => questionFrom({ ...draft, ...change }))).toEqual(wrong.map(() => null));
});
