import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { sectionsOf, type Order } from '../../client/src/lessons/sections.ts';
import { lessonsWords } from '../../client/src/lessons/words.ts';
import type { ToldQuestion } from '../../client/src/live/question-words.ts';
import QuestionCard from '../../client/src/student/QuestionCard.svelte';
import { LESSONS } from '../../shared/lessons/index.ts';

afterEach(cleanup);

const question: ToldQuestion = {
  number: 1,
  vote: 1,
  text: 'How many writes will succeed?',
  kind: 'number',
  choices: ['0–9', '10–20'],
  span: { min: 0, max: 20, unit: 'writes', found: null },
  is: 'open',
  gradable: true,
  mine: null,
  answered: null,
  counts: null,
  right: null,
  isRight: null,
  by: null,
  why: null,
};
const by = {
  node: 'n2',
  request: { kind: 'read', key: 'colour' },
  got: 'red',
  class: 'ok',
  error: null,
} as const;

test('a phone takes a whole number within the span, and says at last what it was and why', async () => {
  const answers: number[] = [];
  const onanswer = (answer: number): void => void answers.push(answer);
  const { rerender } = render(QuestionCard, { question, mine: null, onanswer });
  const field = screen.getByLabelText('A whole number from 0 to 20, in writes');
  const send = screen.getByRole('button', { name: 'Answer' });
  for (const typed of ['21', '1.5', '-1', 'ten', '']) {
    await fireEvent.input(field, { target: { value: typed } });
    await fireEvent.submit(send);
    expect(screen.getByRole('alert').textContent).toContain('has to be whole');
  }
  await fireEvent.input(field, { target: { value: ' 7 ' } });
  await fireEvent.submit(send);
  expect(answers).toEqual([7]);

  const graded: ToldQuestion = {
    ...question,
    is: 'graded',
    span: { min: 0, max: 20, unit: 'writes', found: 6 },
    right: [1, 0],
    isRight: true,
    by,
    why: 'Each node is alone.',
  };
  await rerender({ question: graded, mine: 7, onanswer });
  expect(document.body.textContent).toMatch(/That is what happened\..*6 writes.*7 writes/s);
  expect(document.body.textContent).toContain('n2: read colour ended ok and gave red.');
  expect(document.body.textContent).toContain('Each node is alone.');
});

test('a goal is on phones and on the wall, before and after it was reached', async () => {
  const goal: ToldQuestion = {
    ...question,
    kind: 'goal',
    text: 'Read red.',
    choices: [],
    span: null,
    is: 'closed',
  };
  const { rerender } = render(QuestionCard, { question: goal, mine: null, onanswer: () => undefined });
  expect(screen.getByRole('status').textContent).toBe('It has not happened yet. Everybody can try.');
  await rerender({
    question: { ...goal, is: 'graded', right: [1], by },
    mine: null,
    onanswer: () => undefined,
  });
  expect(screen.getByRole('status').textContent).toBe('It has happened!');
});

test('each lesson is offered once, by topic, by time and in the semester', () => {
  const offered = LESSONS.map(({ id, minutes }) => {
    return { id, minutes, title: id, question: '', interview: '', answer: '', system: 'etcd', nodes: 5 };
  });
  const all = offered.map(({ id }) => id);
  const inOrder = (order: Order) =>
    sectionsOf(offered, order).flatMap(({ lessons }) => lessons.map(({ id }) => id));
  for (const order of ['topic', 'time', 'semester'] as const) expect(inOrder(order).toSorted()).toEqual(all);
  expect(inOrder('evening')).toHaveLength(10);
  expect(Object.keys(lessonsWords.about)).toEqual(Object.keys(lessonsWords.orders));
});
