import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { findCatalogues, folderOf } from '#server/platform/translations/catalogue-files.ts';
import { emptyTranslation } from '#server/platform/translations/translation-files.ts';
import { describeCompleteness, missingIn, readLanguage } from '#scripts/support/translations/language.ts';
import { updateLessons, versionsOf } from '#scripts/support/translations/lesson-entries.ts';
import { COMPLETE_LANGUAGES, ENGLISH_CATALOGUES } from '#scripts/support/translations/policy.ts';
import { screenEntries, STAYS_ENGLISH } from '#scripts/support/translations/screen-entries.ts';
import { entryFor, hasTranslation, setTranslation } from '#scripts/support/translations/source-entry.ts';
import { exportWorksheet, importWorksheet } from '#scripts/support/translations/worksheet.ts';
import { TEXT_MAX } from '#shared/teaching/questions/question.ts';

const client = path.join(import.meta.dirname, '../../client');
const messages = screenEntries(client);

test.each(COMPLETE_LANGUAGES)('%s lacks no translation; see `npm run translations -- --help`', (tag) => {
  const missing = readLanguage(client, tag, messages).sections.flatMap(missingIn);
  expect(missing.map(({ msgctxt, msgid }) => `${msgctxt}: ${msgid}`)).toEqual([]);
});

test('every catalogue that is declared English exists', () => {
  expect(findCatalogues(client).map(folderOf)).toEqual(expect.arrayContaining([...ENGLISH_CATALOGUES]));
});

test.each([
  ['pages/student', 'phone'],
  ['features/wall', 'wall'],
  ['pages/console', 'console'],
  ['pages/solo/deck', 'optional'],
  ['pages/editor', STAYS_ENGLISH],
])('the messages of %s have the comment “%s”', (folder, comment) => {
  expect(messages.find(({ msgctxt }) => msgctxt.startsWith(`${folder}:`))?.comment).toBe(comment);
});

test('a line that is reworded twice remembers the English of its translation, and recovers if that returns', () => {
  const line = (msgid: string) => ({ msgctxt: 'lesson', msgid, comment: 'words.explains' });
  const original = 'A "first"\n\ntext';
  let file = updateLessons(emptyTranslation('fr'), [line(original)]);
  setTranslation(entryFor(file, line(original)), 'Un texte');
  for (const text of ['Second', 'Third']) file = updateLessons(file, [line(text)]);
  const sections = [{ name: 'phone', file, sources: [line('Third')] }];
  expect(Object.values(exportWorksheet({ sections }))).toMatchObject([
    { english: 'Third', previousEnglish: original, previousTranslation: 'Un texte', translation: '' },
  ]);
  expect(hasTranslation(updateLessons(file, [line(original)]), line(original))).toBe(true);
});

describe('a worksheet of a new language', () => {
  const LESSON = '05-both-said-yes';
  const greeting = { msgctxt: 'pages/student:hello', msgid: 'Hello, <name>{name}</name>.', comment: 'phone' };
  const [{ words }, afterRound] = versionsOf(LESSON);
  const newLanguage = () => readLanguage(client, 'tlh', [greeting]);
  const rows = exportWorksheet(newLanguage());
  const idOf = (english: string) => Object.keys(rows).find((id) => rows[id].english === english);

  test('has a lesson’s lines in slide order with their limits, and last those after the live round', () => {
    const lines = Object.values(exportWorksheet(newLanguage(), { only: '05' }));
    const expected = [
      words.title,
      words.slides.cluster.caption,
      words.question,
      words.slides.writes.caption,
      words.slides.heal.caption,
      words.explains,
      afterRound.words.question,
    ];
    expect(lines.map(({ english }) => english).filter((text) => expected.includes(text))).toEqual(expected);
    expect(lines.filter(({ maxLength }) => maxLength === undefined)).toEqual([]);
    expect(rows[idOf(words.question)].maxLength).toBe(TEXT_MAX);
  });

  test('is imported from whole rows or bare strings, and what is left empty stays missing', () => {
    const language = newLanguage();
    const filled = {
      ...rows,
      [idOf(greeting.msgid)]: { ...rows[idOf(greeting.msgid)], translation: 'nuqneH, <name>{name}</name>.' },
      [idOf(words.title)]: 'pong',
    };
    expect(importWorksheet(language, JSON.stringify(filled))).toMatchObject({ imported: 2, errors: [] });
    expect(language.lessons.translations[LESSON][words.title].msgstr).toEqual(['pong']);
    expect(Object.keys(exportWorksheet(language))).toHaveLength(Object.keys(rows).length - 2);
    expect(describeCompleteness(language)).toMatch(/phone 1\/1, .* lessons 1\/\d+/);
  });

  test.each([
    [{ [idOf(greeting.msgid)]: '<name>{nom}</name>' }, 'does not show the argument {name}'],
    [{ [idOf(greeting.msgid)]: '{name' }, 'is not a valid ICU message'],
    [{ [idOf(afterRound.words.question)]: 'x'.repeat(TEXT_MAX + 1) }, `Shorten it to ${TEXT_MAX}`],
    [{ [idOf(words.choices[0])]: 'wa', [idOf(words.choices[1])]: 'wa' }, 'reads the same as'],
    [{ earlier: 'text' }, 'no entry has this ID'],
    [{ [idOf(words.question)]: 7 }, 'must be a string'],
  ])('with a wrong row imports nothing, and names the row: %#', (wrong, problem) => {
    const language = newLanguage();
    const { errors } = importWorksheet(language, JSON.stringify({ [idOf(words.title)]: 'pong', ...wrong }));
    expect(errors.find((error) => error.includes(problem))).toContain(Object.keys(wrong).at(-1));
    expect(exportWorksheet(language)).toEqual(rows);
  });

  test.each(['{"a": ', '[]', 'null'])('is refused if it is only %s', (json) => {
    expect(importWorksheet(newLanguage(), json).errors).toHaveLength(1);
  });
});
