import path from 'node:path';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { readLessonTranslations } from '#server/platform/translations/lesson-translations.ts';
import {
  entriesOf,
  readTranslation,
  translatedLanguages,
} from '#server/platform/translations/translation-files.ts';
import { lessonEntries, versionsOf } from '#scripts/support/translations/lesson-entries.ts';
import { COMPLETE_LANGUAGES } from '#scripts/support/translations/policy.ts';
import { UNITS } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { validateLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { lineProblems } from '#shared/teaching/translation/line-problems.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';

const client = path.join(import.meta.dirname, '../../client');
const folder = path.join(import.meta.dirname, '../../shared/lessons/translations');
const languages = translatedLanguages(client);
const translations = Object.fromEntries(
  languages.map((language) => [language, readLessonTranslations(client, language).lessons]),
);

const builtIn = (id: string) =>
  v.parse(Lesson, { ...LESSONS.find((lesson) => lesson.id === id), words: english[id] });

describe.each(languages)('the lessons in %s', (language) => {
  test('list every current line; run `npm run translations` if not', () => {
    const file = readTranslation(path.join(folder, `${language}.po`));
    const listed = (entries) => entries.map(({ msgctxt, msgid }) => `${msgctxt} ${msgid}`).sort();
    expect(listed(entriesOf(file))).toEqual(listed(lessonEntries(file)));
  });

  test('pass the checks of a teacher’s translation, after a live round too', () => {
    for (const [id, lines] of Object.entries(translations[language]))
      for (const lesson of versionsOf(id)) expect(lineProblems(lesson, lines), id).toEqual([]);
  });
});

describe.each(COMPLETE_LANGUAGES)('the build’s lessons in %s', (language) => {
  test.each(UNITS.core)('have all of %s, after a live round too', (id) => {
    const lines = translations[language][id] ?? {};
    expect(versionsOf(id)).toHaveLength(2);
    for (const lesson of versionsOf(id))
      expect(linesOf(lesson).filter(({ text }) => lines[text] === undefined)).toEqual([]);
  });
});

test.each(UNITS.core)('%s fits in a lesson file with every built-in translation', (id) => {
  const own = Object.fromEntries(languages.map((language) => [language, translations[language][id] ?? {}]));
  const file = validateLesson({ ...builtIn(id), translations: own }, Infinity);
  expect(Buffer.byteLength(JSON.stringify(file, null, 2))).toBeLessThan(LESSON_LIMITS.bytes);
});
