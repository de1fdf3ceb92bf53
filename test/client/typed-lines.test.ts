import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import ExplanationText from '#client/src/features/explanation/ExplanationText.svelte';
import { lessonHtml } from '#client/src/features/report/lesson-html.ts';
import LessonText from '#client/src/ui/LessonText.svelte';
import { showStep } from './solo-step.ts';

const LIST = 'A node can:\n1. <b>read</b>\n   - from a replica';
const TYPED = LIST.replaceAll('\n', '\r\n');
const ANSWER = 'No.\n- Its partitions run.\n- Its leader is cut off.';

const keptLines = (container: Element) =>
  [...container.querySelectorAll('.typed-lines')].map((element) => element.textContent);

test('a lesson’s text keeps its lines and stays text, and a single line gets no element', () => {
  expect(keptLines(render(LessonText, { text: TYPED }).container)).toEqual([LIST]);
  expect(render(LessonText, { text: 'One line.' }).container.children).toHaveLength(0);
});

test('an answer of several lines begins below its question', () => {
  const questions = [{ question: 'Is n1 down?', answer: ANSWER }];
  const { container } = render(ExplanationText, { paragraphs: [LIST], questions });
  expect(keptLines(container)).toEqual([LIST, `Is n1 down? ${ANSWER}`, ANSWER]);
  expect(container.querySelector('b + .block').textContent).toBe(ANSWER);
});

test('a step keeps the lines around its marks, and leaves out the marks that are turned off', () => {
  const explanation = {
    paragraphs: [TYPED],
    questions: [{ question: 'Is n1 down?', answer: ANSWER }],
    unmarkedTerms: ['replica', 'partition'],
  };
  const { container } = showStep({ kind: 'lobby', scene: null }, { explanation, seats: [] });
  expect(keptLines(container)).toEqual([LIST, ANSWER]);
  const marks = [...container.querySelectorAll('.typed-lines [data-term]')];
  expect(marks.map((mark) => mark.textContent)).toEqual(['node', 'leader']);
  expect([...container.querySelectorAll('dt')].map((name) => name.textContent)).toEqual(['node']);
});

test('a report keeps the lines too', () => {
  expect(lessonHtml('1. <b>\r\n2. b').html).toBe('<span class="typed-lines">1. &lt;b&gt;\n2. b</span>');
});
