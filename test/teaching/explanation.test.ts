import { expect, test } from 'vitest';
import { resultVersion } from '#shared/lessons/result-version.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { explanationOf } from '#shared/teaching/explanation.ts';
import { contentVersion, withoutNotes } from '#shared/teaching/student-copy.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';

const PUBLIC = { question: 'Why two?', answer: 'Two are a majority.' };
const PRIVATE = { question: 'What comes next?', answer: 'The write fails.' };
const LOBBY = {
  explanation: 'A node keeps a copy.\r\n\r\nIs <b>one</b> enough?',
  say: 'Wait for everybody.',
  faq: [PRIVATE, { ...PUBLIC, forStudents: true }],
};

const withLobby = (lobby) => ({
  ...SHORT_LESSON,
  words: { ...SHORT_LESSON.words, slides: { ...SHORT_LESSON.words.slides, lobby } },
});

test('an explanation has its paragraphs as typed, and only the questions that are marked for students', () => {
  const lesson = parseLesson(withLobby(LOBBY));
  expect(explanationOf(lesson, { spec: { kind: 'lobby' }, words: lesson.words.slides.lobby })).toEqual({
    paragraphs: ['A node keeps a copy.', 'Is <b>one</b> enough?'],
    questions: [PUBLIC],
  });
});

test('without one, a result is explained by `explains`, and another slide by nothing', () => {
  const lesson = parseLesson(SHORT_LESSON);
  const words = { say: LOBBY.say, faq: [PRIVATE] };
  expect(explanationOf(lesson, { spec: { kind: 'result' }, words }).paragraphs).toEqual([
    lesson.words.explains,
  ]);
  expect(explanationOf(lesson, { spec: { kind: 'lobby' }, words })).toBeNull();
});

test('a student’s copy keeps the explanation and the marked question', () => {
  expect(withoutNotes(withLobby(LOBBY)).words.slides.lobby).toEqual({
    explanation: LOBBY.explanation,
    faq: [{ ...PUBLIC, forStudents: true }],
  });
});

test('adding an explanation or a marked question changes no version', () => {
  expect(contentVersion(withLobby(LOBBY))).toBe(contentVersion(withLobby({})));
  expect(resultVersion(parseLesson(withLobby(LOBBY)))).toBe(resultVersion(parseLesson(withLobby({}))));
});
