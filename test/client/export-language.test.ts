import { expect, test } from 'vitest';
import { gradebookCsv } from '#client/src/features/report/gradebook.ts';
import { t } from '#client/src/features/report/messages.ts';
import { questionsCsv } from '#client/src/features/report/questions.ts';
import { reportHtml } from '#client/src/features/report/report.ts';
import { withLanguage } from '#shared/text/catalogue.ts';

/** A language that translates every message of every catalogue. */
const GERMAN = {
  tag: 'de',
  translation: new Proxy({}, { get: () => Array.from({ length: 500 }, () => () => 'übersetzt') }),
};

test.each([
  ['the gradebook', () => gradebookCsv({ questions: [], meetings: [], students: [] })],
  ['the list of questions', () => questionsCsv([])],
  ['the report', () => reportHtml({ story: null, runs: [], isPartial: true, questions: [], player: null })],
])('%s is exported in English from a translated page', (_, save) => {
  expect(withLanguage(GERMAN, () => t('classTitle'))).toBe('übersetzt');
  expect(withLanguage(GERMAN, save)).toBe(save());
});
