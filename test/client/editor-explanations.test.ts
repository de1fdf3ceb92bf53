import { fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import DraftEditor from '#client/src/pages/editor/DraftEditor.svelte';
import { deleteDraft, loadDraft } from '#client/src/pages/editor/drafts/draft-store.ts';
import { draftFromBuiltIn } from '#client/src/pages/editor/drafts/new-draft.ts';
import { removeClosingQuestion, removeRun, removeSlide, splitSlide } from '#client/src/pages/editor/edits.ts';
import { t } from '#client/src/pages/editor/slides/messages.ts';
import { locateProblem } from '#client/src/pages/editor/problems.ts';
import { t as placeText } from '#client/src/pages/editor/text/places/messages.ts';
import { exportPo, importPo } from '#client/src/pages/editor/translate/po-exchange.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { explanationOf } from '#shared/teaching/explanation.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import { NOTED_LESSON } from '../support/noted-lesson.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';
import { play } from './editor-support.ts';

const { slides: NOTES } = NOTED_LESSON.words;
const noted = () => parseLesson(structuredClone(NOTED_LESSON));
const type = (field: HTMLElement, value: string) => fireEvent.input(field, { target: { value } });

let id = '';
afterEach(() => deleteDraft(id));

test('the forms write a purpose, an explanation and a question for students, also with automatic slides', async () => {
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      postMessage(): void {}
      terminate(): void {}
    },
  );
  id = draftFromBuiltIn(parseLesson(SHORT_LESSON));
  render(DraftEditor, { id, json: loadDraft(id) });
  await type(screen.getByLabelText(t('field.purpose')), 'Why it matters.');

  await fireEvent.click(screen.getByText(placeText('unnumbered.summary')));
  await type(screen.getByLabelText(t('field.explanation')), 'First.\n\nSecond.');
  await fireEvent.click(screen.getByText(t('faq.add')));
  await type(screen.getByLabelText(t('faq.question')), 'Always?');
  await type(screen.getByLabelText(t('faq.answer')), 'No.');
  await fireEvent.click(screen.getByLabelText(t('faq.forStudents')));

  expect(parseLesson(JSON.parse(loadDraft(id))).words.slides).toEqual({
    lobby: { explanation: 'Why it matters.' },
    summary: {
      explanation: 'First.\n\nSecond.',
      faq: [{ question: 'Always?', answer: 'No.', forStudents: true }],
    },
  });
});

test('splitting and removing slides leaves each explanation with its slide', () => {
  const lesson = noted();
  splitSlide(lesson, 3);
  splitSlide(lesson, 2);
  expect(lesson.words.slides).toMatchObject(NOTES);
  removeSlide(lesson, 'setup');
  removeClosingQuestion(lesson);
  const { setup: _setup, apply: _apply, 'apply-result': _answer, ...kept } = NOTES;
  expect(lesson.words.slides).toEqual({ ...kept, 'scene-1': { caption: expect.any(String) } });
});

test('the closing answer keeps its explanation and notes when it loses its picture', () => {
  const lesson = noted();
  Object.assign(lesson, {
    runs: { other: {} },
    apply: { expected: 1, answer: { id: 'shown', run: 'other' } },
  });
  lesson.words.slides.shown = { caption: 'A run.', ...NOTES['apply-result'] };
  delete lesson.words.slides['apply-result'];
  removeRun(lesson, 'other');
  expect(lesson.words.slides).toEqual(NOTES);
});

test('an explanation that is too long is reported at its field', () => {
  const lesson = noted();
  lesson.words.slides.lobby.explanation = 'x'.repeat(5000);
  expect(locateProblem(play(lesson), lesson)).toMatchObject({
    place: 'words.slides.lobby.explanation',
    slide: 'lobby',
    where: `${placeText('unnumbered.lobby')} (explanation)`,
  });
});

test('an explanation keeps its paragraphs through a .po file', () => {
  const lesson = { ...noted(), translations: { fr: {} } };
  importPo(lesson, 'fr', Buffer.from(exportPo(noted(), 'fr').replaceAll('\n', '\r\n')));
  const french = inOwnTranslation(lesson, 'fr');
  expect(explanationOf(french, planOf(french).slides[0])).toEqual({
    paragraphs: ['PUBLIC <b>explanation</b> of lobby.', 'Its second paragraph. FR'],
    questions: [{ question: 'PUBLIC question on lobby? FR', answer: 'PUBLIC answer on lobby FR' }],
  });
});
