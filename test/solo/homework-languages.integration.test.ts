import { expect, test } from 'vitest';
import { lessonResultOf } from '#client/src/pages/solo/homework/lesson-result.ts';
import { RESULT_FORMAT, RESULT_VERSION, type ResultFile } from '#client/src/features/results/result-file.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { LESSON_WITH_FRENCH } from '../support/short-lesson.ts';
import { SoloTab } from './solo-tab.ts';
import { tableOf } from '../support/homework-table.ts';

/** The file of a student who is named after their language and always takes the first choice. */
async function handIn(lesson: unknown, language: string): Promise<ResultFile> {
  const tab = await SoloTab.open({ lesson, language });
  expect(tab.slide.lesson.language ?? 'en').toBe(language);
  await tab.play(0);
  return {
    format: RESULT_FORMAT,
    version: RESULT_VERSION,
    name: language,
    browser: language,
    savedAt: '2027-01-01T10:00:00.000Z',
    lessons: [{ ...lessonResultOf(tab.slide, await tab.questions()), version: tab.lessonVersion }],
  };
}

test.each([
  ['a lesson with exercises', '36-could-one-copy', 'zh-Hans'],
  ['a teacher’s own lesson', LESSON_WITH_FRENCH, 'fr'],
])('results of %s in two languages share their columns and marks', async (_, lesson, language) => {
  const [english, translated] = [await handIn(lesson, 'en'), await handIn(lesson, language)];
  const table = tableOf([english, translated]);
  const questions = english.lessons[0].questions.map(({ text }) => text);
  expect(questions.length).toBeGreaterThan(1);
  expect(table.columns.map(({ text }) => text)).toEqual(questions);
  expect([table.parts.length, table.warnings]).toEqual([1, []]);
  const [first, second] = table.rows.map(({ marks }) =>
    table.columns.map((column) => marks.get(column).isRight),
  );
  expect(second).toEqual(first);

  // One student who hands in both files has not changed an answer.
  const [both] = tableOf([english, { ...translated, name: 'en', browser: 'en' }]).rows;
  expect(both.notes).toEqual(['2 files combined']);
});

test('a lesson that gets rivals for its one player keeps its translation and its version', async () => {
  const boxOffice = BUILT_IN.find(({ id }) => id === '31-box-office');
  const lesson = { ...boxOffice, translations: { fr: { [boxOffice.words.title]: 'Le guichet' } } };
  const [french, english] = [
    await SoloTab.open({ lesson, language: 'fr' }),
    await SoloTab.open({ lesson: boxOffice }),
  ];
  expect(french.slide.lesson.title).toBe('Le guichet');
  expect(french.lessonVersion).toBe(english.lessonVersion);
});
