import { expect, test } from 'vitest';
import { resultVersion } from '#shared/lessons/result-version.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { contentVersion, withoutNotes } from '#shared/teaching/student-copy.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import { LESSON_WITH_FRENCH, SHORT_LESSON } from '../support/short-lesson.ts';

const { hint } = SHORT_LESSON.words;
const { [hint]: frenchHint, ...shownLines } = LESSON_WITH_FRENCH.translations.fr;

const withLines = (lines: object) => ({
  ...LESSON_WITH_FRENCH,
  translations: { fr: { ...LESSON_WITH_FRENCH.translations.fr, ...lines } },
});

test('a student’s copy keeps the translations of what students see, and none of a note', () => {
  const copy = parseLesson(withoutNotes(withLines({ 'An earlier note': 'Une ancienne note' })));
  expect(copy.translations).toEqual({ fr: shownLines });
});

test('a student’s copy keeps the translation of a group that only the script’s list of groups names', () => {
  const script = {
    ...SHORT_LESSON.script,
    nodes: 3,
    groups: { ...SHORT_LESSON.script.groups, North: ['n3'] },
  };
  const copy = parseLesson(withoutNotes({ ...withLines({ North: 'Nord' }), script }));
  expect(copy.translations.fr.North).toBe('Nord');
});

test('a student’s copy of a translated lesson has no notes in its source', () => {
  const copy = parseLesson(withoutNotes(inOwnTranslation(parseLesson(LESSON_WITH_FRENCH), 'fr')));
  expect(copy.source.words.title).toBe(SHORT_LESSON.words.title);
  for (const note of [hint, frenchHint]) expect(JSON.stringify(copy)).not.toContain(note);
});

test('a corrected translation renames the homework file, but keeps the version of its results', () => {
  const corrected = withLines({ Nothing: 'Rien du tout' });
  expect(contentVersion(corrected)).not.toBe(contentVersion(LESSON_WITH_FRENCH));
  expect(resultVersion(parseLesson(corrected))).toBe(resultVersion(parseLesson(SHORT_LESSON)));
});
