import { expect, test } from 'vitest';
import { resultVersion } from '#shared/lessons/result-version.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { explanationOf, paragraphsOf, writtenExplanation } from '#shared/teaching/explanation.ts';
import { contentVersion, withoutNotes } from '#shared/teaching/student-copy.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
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

test.each(['\n', '\r\n', '\r', '\v', '\u2028'])('a list keeps its lines, which end with %j', (end) => {
  const typed = ['You can:', '1. read', '', '  - a', '    - b'].join(end);
  expect(paragraphsOf(typed)).toEqual(['You can:\n1. read', '  - a\n    - b']);
});

const MARKED = { explanation: 'Partitions.', termMarks: { partition: false, client: { es: false } } };

test('turning a mark off changes no version, and reaches a student’s copy', () => {
  const versionWith = (lobby) => resultVersion(parseLesson(withLobby(lobby)));
  expect(versionWith(MARKED)).toBe(resultVersion(parseLesson(SHORT_LESSON)));
  expect(withoutNotes(withLobby(MARKED)).words.slides.lobby).toEqual(MARKED);
});

test('a mark is off in every language, or only in the translations that it names', () => {
  const translations = { es: { 'Partitions.': 'Particiones.' }, de: { 'Partitions.': 'Partitionen.' } };
  const lesson = parseLesson({ ...withLobby(MARKED), translations });
  const unmarkedIn = (language: string) =>
    writtenExplanation(parseLesson(inOwnTranslation(lesson, language)).words.slides.lobby).unmarkedTerms;
  expect(['es-MX', 'de', 'en'].map(unmarkedIn)).toEqual([
    ['client', 'partition'],
    ['partition'],
    ['partition'],
  ]);
});

test.each([
  [{ partitions: false }, /termMarks\.partitions.*partition/],
  [{ partition: true }, /termMarks\.partition.*must be false/],
  [{ client: { Spanish: false } }, /termMarks\.client.*language tag/],
])('the marks %j are refused with their place', (termMarks, message) => {
  expect(() => parseLesson(withLobby({ termMarks }))).toThrow(message);
});
