import { fireEvent, render, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test } from 'vitest';
import { definitionOf } from '#client/src/features/explanation/definitions.ts';
import { deleteDraft, loadDraft } from '#client/src/pages/editor/drafts/draft-store.ts';
import { Draft } from '#client/src/pages/editor/drafts/draft.svelte.ts';
import { draftFromFile } from '#client/src/pages/editor/drafts/new-draft.ts';
import { t } from '#client/src/pages/editor/explanation/messages.ts';
import TermMarks from '#client/src/pages/editor/explanation/TermMarks.svelte';
import Translation from '#client/src/pages/editor/translate/Translation.svelte';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { EXAMPLE } from '../teaching/example.ts';
import InEditor from './InEditor.svelte';

const ENGLISH = 'The table has four partitions. A node serves the customer.';
const SPANISH = 'La tabla tiene cuatro particiones. Un nodo atiende al cliente.';

let id = '';
afterEach(() => deleteDraft(id));

function open(component, props, question, more = {}) {
  id = draftFromFile({ ...EXAMPLE, words: { ...EXAMPLE.words, slides: { question } }, ...more });
  const draft = new Draft(id, loadDraft(id));
  const { container } = render(InEditor, { draft, component, given: props });
  const saved = () => parseLesson(JSON.parse(draft.json)).words.slides;
  return { draft, container, saved };
}
const box = (name: string) => screen.getByRole<HTMLInputElement>('checkbox', { name });
const listed = () => [...document.querySelectorAll('.word')].map((word) => word.textContent);

test('the author sees each mark with its definition, and turns it off and on again', async () => {
  const { saved } = open(TermMarks, { id: 'question' }, { explanation: ENGLISH });
  expect(listed()).toEqual(['partitions', 'node']);
  expect(box('partitions').closest('li').textContent).toContain(definitionOf('partition'));

  await fireEvent.click(box('partitions'));
  expect([box('partitions').checked, box('node').checked]).toEqual([false, true]);
  expect(saved().question).toEqual({ explanation: ENGLISH, termMarks: { partition: false } });

  await fireEvent.click(box('partitions'));
  expect(saved().question).toEqual({ explanation: ENGLISH });
});

test('the list follows the typing, covers answers for students, and is absent without marks', () => {
  const faq = [
    { question: 'Why?', answer: 'A lease ends.', forStudents: true },
    { question: 'How?', answer: 'By a quorum.' },
  ];
  const { draft, container } = open(TermMarks, { id: 'question' }, { explanation: 'A leader.', faq });
  expect(listed()).toEqual(['leader', 'lease']);
  flushSync(() => (draft.lesson.words.slides.question = { explanation: 'See Node.js.' }));
  expect(container.children).toHaveLength(0);
});

test('a result without an explanation lists the marks of its default', async () => {
  const { draft, saved } = open(TermMarks, { id: 'result' }, {});
  flushSync(() => (draft.lesson.words.explains = 'A stale read.'));
  await fireEvent.click(box('stale read'));
  expect(saved().result).toEqual({ termMarks: { stale: false } });
});

test('a lesson in German has German marks', async () => {
  open(TermMarks, { id: 'question' }, { explanation: 'Die Mehrheit entscheidet.' }, { language: 'de' });
  await expect.poll(listed).toEqual(['Mehrheit']);
});

test('a translator turns a mark off in that translation alone', async () => {
  const question = { explanation: ENGLISH, termMarks: { partition: false } };
  const translations = { es: { [ENGLISH]: SPANISH } };
  const { saved } = open(Translation, { language: 'es' }, question, { translations });
  await expect.poll(listed).toEqual(['particiones', 'nodo', 'cliente']);
  expect(box('particiones')).toMatchObject({ checked: false, disabled: true });
  screen.getByText(t('offEverywhere'));

  await fireEvent.click(box('cliente'));
  expect(saved().question.termMarks).toEqual({ partition: false, client: { es: false } });
  await fireEvent.click(box('cliente'));
  expect(saved().question.termMarks).toEqual({ partition: false });
});
