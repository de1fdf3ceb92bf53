import * as v from 'valibot';
import { expect, test } from 'vitest';
import { checkDraft, draftOf, type QuestionDraft } from '#client/src/features/own-question/question-draft.ts';
import { GOALS, MEASURES } from '#client/src/features/own-question/presets.ts';
import { canBeNumbered } from '#client/src/ui/choice-numbers.ts';
import { Question } from '#shared/teaching/questions/question.ts';

const draft: QuestionDraft = {
  ...draftOf(),
  text: ' Who wins? ',
  choices: ['A', ' ', 'B'],
  within: '5',
  measure: 'ok',
};

const questionFrom = (typed: QuestionDraft) => checkDraft(typed).own?.question ?? null;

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

test.each<[Partial<QuestionDraft>, Record<string, RegExp>]>([
  [{ choices: ['A', 'x'.repeat(121)] }, { 'choice-1': /121 characters.*120/ }],
  [{ kind: 'number', min: '5', max: '5' }, { max: /larger than 5/ }],
  [
    { kind: 'number', min: '', max: '1000001' },
    { min: /whole number/, max: /0 to 1000000/ },
  ],
  [{ kind: 'number', measure: 'given' }, { key: /whole number/ }],
  [{ kind: 'number', measure: 'given', rightNumber: '101' }, { key: /from 0 to 100,/ }],
  [{ kind: 'number', within: 'two' }, { within: /0\.5/ }],
  [{ kind: 'number', max: '1 000', within: '0,5' }, {}],
  [{ kind: 'number', measure: 'given', max: '9.000', rightNumber: '5,000', within: '1,000' }, {}],
  [{ kind: 'number', within: '', measure: 'none' }, {}],
])('each mistake is named at its field: %j', (change, expected) => {
  const { errors } = checkDraft({ ...draft, ...change });
  expect(Object.keys(errors)).toEqual(Object.keys(expected));
  for (const [field, text] of Object.entries(expected)) expect(errors[field]).toMatch(text);
});

test.each([
  [['2', '3'], false],
  [['2 nodes', '−1', 'None of them'], false],
  [['Yes', 'No', '3 of 5'], true],
  [['n1', 'n2'], true],
])('choices that are numbers get no numbers of their own: %j', (choices, isNumbered) => {
  expect(canBeNumbered(choices)).toBe(isNumbered);
});

test('a number that the teacher enters is the key, and must be hit exactly unless they allow an error', () => {
  const typed = {
    ...draftOf(),
    kind: 'number',
    text: 'A majority of 5?',
    max: '5',
    rightNumber: ' 0',
  } as const;
  expect(checkDraft(typed).own).toEqual({
    question: { text: 'A majority of 5?', number: { min: 0, max: 5, within: 0 } },
    key: 0,
  });
});

test.each<Partial<QuestionDraft>>([
  { rightChoice: 2, keepsPicture: true },
  { rightChoice: null },
  { kind: 'number', measure: 'given', rightNumber: '0', min: '0', max: '9', within: '1' },
  { kind: 'number', measure: 'none', keepsPicture: true },
  { kind: 'number', measure: 'slowest', within: '0.5' },
  { kind: 'number', measure: 'slowest', within: '1.1250' },
  { kind: 'goal', goal: 'lost', text: '' },
])('a stored question is the same after it has been opened in the form: %j', (change) => {
  const { own } = checkDraft({ ...draft, ...change });
  expect(own.question.keepsPicture).toBe(change.keepsPicture);
  expect(checkDraft(draftOf(JSON.parse(JSON.stringify(own)))).own).toEqual(own);
});
