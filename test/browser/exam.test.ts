import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { groupBy } from '#shared/base/group-by.ts';
import { generatorVersion } from '#shared/exam/draw-exam.ts';
import { moodleXml } from '#shared/exam/formats/moodle.ts';
import { qtiXml } from '#shared/exam/formats/qti.ts';
import { questionHtml } from '#shared/exam/formats/question-html.ts';
import { wordQuestion } from '#shared/exam/wording.ts';
import { range } from '#shared/practice/lists.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { inScope, loadLanguage } from '#shared/text/scope.ts';
import { examOf } from '../exam/support.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { printExam } from '../support/exam-page.ts';
import { hostExportedSite } from '../support/static-host.ts';
import { sweepEvery } from '../support/sweep.ts';

const stage = new SteppedStage();
const TITLE = 'Quiz <img src=x> & "2"';
const SEED = '918273';

/** The text of each version's pages. */
function versionsOf(pages: readonly string[]): string[] {
  const byVersion = groupBy(pages, (text) => /Version [A-Z]/.exec(text)[0]);
  return [...byVersion.values()].map((own) => own.join(' '));
}

async function pdfPageCount(page: Page, format: string): Promise<number> {
  return (await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g).length;
}

async function openExam(query = ''): Promise<Page> {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(`http://127.0.0.1:${stage.server.port}/exam${query}`);
  return page;
}

const printedExams = (page: Page) =>
  page.getByRole('region', { name: 'Printed exams' }).getByRole('listitem');
const codeIn = (text: string) => /Exam code ([\dA-F]{6})/.exec(text)[1];

async function download(page: Page, name: string): Promise<Buffer> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name }).click(),
  ]);
  return readFileSync(await file.path());
}

test('a teacher comes from Set homework, and prints four versions and, after a reload, their key', async () => {
  const page = await stage.newPage({ viewport: { width: 390, height: 664 }, colorScheme: 'dark' });
  await page.goto(`http://127.0.0.1:${stage.server.port}/lessons`);
  await page.getByRole('button', { name: 'Set homework' }).click();
  await page.getByRole('dialog').getByRole('link', { name: 'Make an exam' }).click();
  await page.getByLabel('Title').fill(TITLE);
  await page.getByLabel('Seed').fill(SEED);
  await page.getByLabel('Versions', { exact: true }).fill('27');
  await page.getByRole('alert').getByText('from 1 to 26').waitFor();
  await expect.poll(() => page.getByRole('button', { name: 'Print the sheets' }).isDisabled()).toBe(true);
  await page.getByLabel('Versions', { exact: true }).fill('4');

  const exam = examOf({ count: SKILL_IDS.length, versions: 4, seed: SEED });
  const versions = exam.versions.map((cases) => cases.map(wordQuestion));
  const pages = await printExam(page, 'Print the sheets');
  expect(pages.map(codeIn)).toEqual(pages.map(() => exam.code));
  const sheets = versionsOf(pages);
  expect(sheets).toHaveLength(4);
  for (const [index, sheet] of sheets.entries()) {
    expect(sheet).toContain(`${TITLE} Version ${'ABCD'[index]}`);
    expect(sheet).toContain(`Points: ______ of ${SKILL_IDS.length}`);
    expect(sheet).toMatch(/worth 1 point.*share a deduction.*“At none of them” costs the whole point/);
    for (const { rule } of versions[index]) expect(sheet).toContain(rule.map(({ text }) => text).join(''));
    const secrets = [
      SEED,
      generatorVersion(),
      'Each right tick',
      ...versions[index].flatMap(({ reasons }) => reasons),
    ];
    expect(secrets.filter((secret) => sheet.includes(secret))).toEqual([]);
  }
  await expectAccessible(page);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await expect(pdfPageCount(page, 'Letter')).resolves.toBe(pages.length);

  await page.reload();
  const keyPages = await printExam(page, 'Print the key');
  expect(keyPages.map(codeIn)).toEqual(keyPages.map(() => exam.code));
  await expect(pdfPageCount(page, 'Letter')).resolves.toBe(keyPages.length);
  const keys = versionsOf(keyPages);
  expect(keys).toHaveLength(4);
  for (const [index, key] of keys.entries()) {
    expect(key).toContain(`Seed: ${SEED} · Generator version: ${generatorVersion()}`);
    for (const { answer, group, reasons } of versions[index])
      expect(key).toContain(`${answer} ${group} ${reasons.join('')}`);
  }
});

// Every page of the document starts a page of the PDF. So if their numbers are equal, they are the same pages.
test.each(sweepEvery(7, range(1, 20)))(
  'with %i questions, each version begins on a new sheet',
  async (count) => {
    const page = await openExam();
    await page.getByLabel('Seed').fill('7');
    await page.getByLabel('Questions per sheet').fill(String(count));
    await page.getByLabel('Versions', { exact: true }).fill('6');
    const pages = await printExam(page, 'Print the sheets');
    const letters = pages.map((text) => /Version ([A-Z])/.exec(text)[1]);
    const [fronts, backs] = [0, 1].map((side) => letters.filter((_, index) => index % 2 === side));
    expect(backs).toEqual(fronts);
    expect([...new Set(fronts)].join('')).toBe('ABCDEF');
    await expect
      .poll(() => page.locator('.printed-exam li > b').allTextContents())
      .toEqual(range(1, 6).flatMap(() => range(1, count).map((number) => `${number}.`)));
    for (const format of ['A4', 'Letter'])
      await expect(pdfPageCount(page, format)).resolves.toBe(pages.length);
  },
);

test('one-sided printing adds no empty pages', async () => {
  const page = await openExam();
  await page.getByLabel('Questions per sheet').fill('1');
  const isEmpty = (text: string) => text.includes('This page has no questions');
  expect((await printExam(page, 'Print the sheets')).map(isEmpty)).toEqual([false, true, false, true]);
  await page.getByLabel('Begin each version on a new sheet').uncheck();
  expect((await printExam(page, 'Print the sheets')).map(isEmpty)).toEqual([false, false]);
  await expect(pdfPageCount(page, 'Letter')).resolves.toBe(2);
});

test('a new tab prints the key of earlier sheets from their stored cases, whatever the seed gives now', async () => {
  const page = await openExam('?skills=cart,history');
  await page.getByLabel('Seed').fill(SEED);
  await page.getByLabel('Exam language').selectOption('de');
  const [sheets, key] = [await printExam(page, 'Print the sheets'), await printExam(page, 'Print the key')];
  // An upgrade has the same effect: the stored seed no longer gives the stored cases.
  await page.evaluate((seed) => {
    sessionStorage.clear();
    for (const [name, text] of Object.entries(localStorage))
      localStorage.setItem(name, text.replace(seed, '1'));
  }, SEED);

  await page.goto(`http://127.0.0.1:${stage.server.port}/exam?skills=election`);
  await page.getByText('This is a new exam').waitFor();
  await expect.poll(() => printedExams(page).count()).toBe(1);
  expect(await printExam(page, 'Reprint the sheets')).toEqual(sheets);
  expect(await printExam(page, 'Print its key')).toEqual(key.map((text) => text.replace(SEED, '1')));
  const [fresh] = await printExam(page, 'Print the key');
  expect(fresh).toContain('Who can be elected?');
  await expect.poll(() => printedExams(page).count()).toBe(2);

  await printedExams(page)
    .filter({ hasText: codeIn(fresh) })
    .getByRole('button', { name: 'Forget' })
    .click();
  await page.getByRole('button', { name: 'Forget it' }).click();
  await page.reload();
  await expect.poll(() => printedExams(page).count()).toBe(1);
});

test('a full storage is reported, and the exam is printed all the same', async () => {
  const page = await openExam();
  await page.evaluate(() => {
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try {
        localStorage.setItem(`filler ${size}`, 'x'.repeat(size));
      } catch {
        continue;
      }
    }
  });
  const [sheet] = await printExam(page, 'Print the sheets');
  await page
    .getByRole('alert')
    .getByText(`can’t remember exam ${codeIn(sheet)}`)
    .waitFor();
  await page.evaluate(() => localStorage.clear());
  await printExam(page, 'Print the key');
  await expect.poll(() => page.getByText('can’t remember').count()).toBe(0);
  await printedExams(page).getByText(codeIn(sheet), { exact: true }).waitFor();
});

test('every question of a bank fits a phone, in every language', async () => {
  /** A screen of 360 px, less an allowance for a course site's margins. */
  const WIDTH = 290;
  const page = await stage.newPage({ viewport: { width: 360, height: 640 } });
  const exam = examOf({ count: SKILL_IDS.length * 20 });
  for (const language of ['en', 'de', 'es', 'zh-Hans']) {
    await loadLanguage(language);
    const questions = inScope({ language }, () => exam.versions[0].map(wordQuestion).map(questionHtml));
    await page.setContent(
      `<body lang="${language}" style="width: ${WIDTH}px; font: 15px Arial, sans-serif">${questions.join('')}</body>`,
    );
    const tooWide = page
      .locator('body > div')
      .evaluateAll((all) =>
        all
          .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)
          .map((one) => `${one.scrollWidth} ${one.textContent}`),
      );
    await expect(tooWide).resolves.toEqual([]);
  }
});

test('an exported site saves both question banks, and says when a skill has too few cases', async () => {
  const host = await hostExportedSite();
  onTestFinished(() => host.close());
  const page = await stage.newPage();
  await page.goto(`${host.url}#/lessons`);
  await page.getByRole('link', { name: 'Make an exam' }).click();
  await page.getByLabel('Title').fill(TITLE);
  await page.getByLabel('Seed').fill(SEED);
  await page.getByLabel('Questions in the bank').fill('40');
  const exam = examOf({ count: 40, seed: SEED, title: TITLE });
  const banks = [
    (await download(page, 'Export for Moodle')).toString(),
    strFromU8(unzipSync(await download(page, 'Export for Canvas'))['quiz.xml']),
  ];
  await page.getByText('Set “Attempts allowed” to 1').waitFor();
  await page.getByText('a quiz with one attempt, which hides the answers').waitFor();
  expect(banks).toEqual([moodleXml(exam), qtiXml(exam)]);
  const isWellFormed = (xml: string) =>
    new DOMParser().parseFromString(xml, 'application/xml').querySelector('parsererror') === null;
  for (const xml of banks) await expect.poll(() => page.evaluate(isWellFormed, xml)).toBe(true);

  await page.getByLabel('Level').selectOption('1');
  await page.getByLabel('Questions in the bank').fill('5000');
  await page.getByRole('button', { name: 'Export for Moodle' }).click();
  await page.getByText(/has only \d+ different cases at level 1\. Ask for at most \d+/).waitFor();
});

test('a link from a class ticks its skills, keeps later ticks through a reload, and offers those that it replaces back', async () => {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const ticked = () =>
    page
      .locator('fieldset input:checked[type=checkbox]')
      .evaluateAll((boxes) => boxes.map((box) => box['value']));
  await page.goto(`http://127.0.0.1:${stage.server.port}/exam?skills=cart,unknown,history`);
  await expect.poll(ticked).toEqual(['history', 'cart']);
  await page.getByRole('checkbox', { name: 'Who can write?' }).check();
  await page.reload();
  await expect.poll(ticked).toEqual(['who-can-write', 'history', 'cart']);

  const sheets = await printExam(page, 'Print the sheets');
  await page.goto(`http://127.0.0.1:${stage.server.port}/exam?skills=cart,history`);
  await expect.poll(ticked).toEqual(['history', 'cart']);
  await page.getByText('This is a new exam').waitFor();
  await page.getByRole('button', { name: 'Restore my earlier skills' }).click();
  await expect.poll(ticked).toEqual(['who-can-write', 'history', 'cart']);
  expect(codeIn((await printExam(page, 'Print the key'))[0])).toBe(codeIn(sheets[0]));
});
