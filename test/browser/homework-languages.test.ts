import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { homeworkLink, inLanguage, rehearsalLink } from '#client/src/features/lesson-picker/links.ts';
import { exportSite } from '#server/cli/support/static-site.ts';
import { bothSaidYes as english } from '#shared/lessons/english/05-both-said-yes.ts';
import { expectNow } from '../support/browser-now.ts';
import { BrowserSession } from '../support/browser-session.ts';
import { hostFolder, type FolderHost } from '../support/folder-host.ts';
import { LESSON_IN_THREE_LANGUAGES, LESSON_WITH_FRENCH } from '../support/short-lesson.ts';
import { CHINESE_LABELS, HomeworkPage, SMALL_LAPTOP } from '../upgrade/homework-page.ts';

/* An exported site on a host that redirects and drops queries. */

const LESSON = '05-both-said-yes';
const CHINESE_TITLE = '分区两侧都写入';
const TRANSLATION_FILE = /\/assets\/(translation|built-in-(messages|lessons))-/;

let host: FolderHost;
const session = new BrowserSession();

beforeAll(async () => {
  host = await hostFolder({ cleanUrls: true });
  exportSite('dist/client', path.join(host.folder, 'cap'));
});
afterAll(() => host.close());

async function open(address: string, locale: string) {
  const page = await session.newPage({ ...SMALL_LAPTOP, locale });
  await page.goto(address.startsWith('/') ? `${host.origin}/cap${address}` : address);
  return page;
}

test('homework begun in Chinese finishes in Chinese after a reload, and is marked under the English question', async () => {
  const page = await open(homeworkLink(LESSON), 'zh-CN');
  const homework = new HomeworkPage(page, page, CHINESE_LABELS);
  await page.getByRole('heading', { name: CHINESE_TITLE, level: 2 }).waitFor();
  await homework.playUntil(() => page.locator('main[data-kind=question]').isVisible());
  const slide = await homework.slide.getAttribute('data-slide');

  await page.getByRole('button', { name: '我的成绩' }).click();
  await page.getByLabel('语言').selectOption('de');
  await page.getByText('0 von 1 Lektion abgeschlossen').waitFor();
  await page.reload();
  await expect.poll(() => homework.slide.getAttribute('data-slide')).toBe(slide);
  await homework.finish();

  await page.getByLabel('Dein Name').fill('Wei');
  const overview = new HomeworkPage(page, page, { ...CHINESE_LABELS, save: 'Ergebnisdatei speichern' });
  const [result] = JSON.parse(readFileSync(await overview.saveResultFile(), 'utf8')).lessons;
  expect(result).toMatchObject({ title: english.title, version: '46047183', isFinished: true });
  expect(result.questions.map(({ text }) => text)).toEqual([english.question]);
});

test('an English page downloads no translation, and its teacher fixes the language of a printout and an embed', async () => {
  const page = await session.newPage(SMALL_LAPTOP);
  const requested: string[] = [];
  page.context().on('request', (request) => requested.push(request.url()));
  await page.goto(`${host.origin}/cap${homeworkLink(LESSON)}`);
  await page.getByRole('button', { name: 'Start', exact: true }).waitFor();
  await page.goto(`${host.origin}/cap/index.html#/lesson/${LESSON}`);
  await page.getByRole('link', { name: 'Print or embed slides' }).click();
  await page.getByText(english.headline).waitFor();
  expect(requested.filter((url) => TRANSLATION_FILE.test(url))).toEqual([]);

  await page.getByLabel('Language').selectOption('zh-Hans');
  await page.getByRole('heading', { name: CHINESE_TITLE, level: 1 }).waitFor();
  expect(requested.filter((url) => TRANSLATION_FILE.test(url))).not.toEqual([]);
  const slides = page.getByRole('region', { name: /^第 \d+ 张$/ });
  const pdf = await page.pdf({ preferCSSPageSize: true });
  await expectNow(slides.count()).toBe(pdf.toString('latin1').match(/\/Type \/Page\b/g).length);
  await expectNow(slides.allInnerTexts().then((texts) => texts.join(' '))).not.toMatch(
    /\b(the|and|blue|green|write|read)\b/i,
  );

  await slides.first().getByRole('button', { name: '链接或嵌入' }).click();
  const code = await page.getByRole('textbox', { name: '嵌入代码' }).inputValue();
  const course = await open('/manual/index.html', 'es');
  await course.setContent(code);
  await course.frameLocator('iframe').getByRole('button', { name: '重播' }).waitFor();
});

test('a lesson file starts in the reader’s language although no page has it, and its cover offers the others', async () => {
  const page = await open(homeworkLink(LESSON_WITH_FRENCH), 'fr-CA');
  await page.getByRole('heading', { name: 'Une écriture manquée', level: 2 }).waitFor();
  await page.getByLabel('Language').selectOption('en');
  await page.getByRole('heading', { name: LESSON_WITH_FRENCH.words.title, level: 2 }).waitFor();
});

test('a student, a link and a rehearsal can each have any language of a lesson file', async () => {
  const lesson = LESSON_IN_THREE_LANGUAGES;
  const page = await open(homeworkLink(lesson), 'en');
  const titleIn = (tag: 'fr' | 'ja') =>
    page.getByRole('heading', { name: lesson.translations[tag][lesson.words.title] }).first().waitFor();
  const offered = page.getByLabel('Language').locator('option');
  await expect.poll(() => offered.allTextContents()).toEqual(['English', 'Français', '日本語']);
  await page.getByLabel('Language').selectOption('ja');
  await titleIn('ja');
  await page.goto(`${host.origin}/cap${inLanguage(homeworkLink(lesson), 'fr')}`);
  await titleIn('fr');

  await page.goto(`${host.origin}/cap${rehearsalLink(lesson)}`);
  await page.getByRole('button', { name: 'Lesson language: English' }).click();
  await page.getByRole('button', { name: '日本語', exact: true }).click();
  await titleIn('ja');
});
