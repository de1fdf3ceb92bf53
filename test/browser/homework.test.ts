import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { homeworkLink } from '#client/src/features/lesson-picker/links.ts';
import { exportSite } from '#server/cli/support/static-site.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { BrowserSession } from '../support/browser-session.ts';
import { hostFolder, type FolderHost } from '../support/folder-host.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../upgrade/homework-page.ts';

/* Two exported sites on one host that redirects and drops queries. */

let host: FolderHost;
const session = new BrowserSession();

beforeAll(async () => {
  host = await hostFolder({ cleanUrls: true });
  for (const site of ['spring', 'autumn']) exportSite('dist/client', path.join(host.folder, site));
});
afterAll(() => host.close());

const newPage = (options: BrowserContextOptions = {}) => session.newPage({ ...SMALL_LAPTOP, ...options });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const homeworkAt = (site: string) => `${host.origin}/${site}${homeworkLink(SHORT_LESSON)}`;

/** `dropConnections(isForGood)` does to IndexedDB what iOS does to a tab in the background. */
const DROPPABLE = `{
  const [open, requests] = [IDBFactory.prototype.open, []];
  let isLost = false;
  IDBFactory.prototype.open = function (...args) {
    if (isLost) throw new DOMException('Connection to Indexed Database server lost', 'UnknownError');
    requests.push(open.apply(this, args));
    return requests.at(-1);
  };
  window.dropConnections = (isForGood) => {
    isLost = isForGood;
    for (const request of requests.splice(0)) request.result.close();
  };
}`;

test('progress outlasts lost connections, stays with its site, is handed in as text, and is deleted', async () => {
  const page = await newPage();
  await page.addInitScript(DROPPABLE);
  const homework = new HomeworkPage(page);
  const isShown = (text: string) => () => page.getByText(text).first().isVisible();
  await page.goto(`${homeworkAt('spring')}).`);
  await button(page, 'Start').waitFor();

  await page.evaluate('dropConnections(false)');
  await homework.playUntil(isShown(SHORT_LESSON.words.question));
  await expectNow(page.getByRole('alert').filter({ hasText: 'storage' }).count()).toBe(0);
  await page.evaluate('dropConnections(true)');
  await homework.playUntil(isShown(SHORT_LESSON.words.apply.question));
  const slide = await homework.slide.getAttribute('data-slide');
  const lost = page.getByRole('alert').filter({ hasText: 'lost the connection to its storage' });
  await Promise.all([page.waitForEvent('load'), lost.getByRole('button').click()]);
  await expect.poll(() => homework.slide.getAttribute('data-slide')).toBe(slide);
  await homework.finish();

  await page.getByLabel('Your name').fill('Zoë');
  await button(page, 'Copy my result').click();
  await page.getByText('Copied.').waitFor();
  await expectAccessible(page);
  const other = await page.context().newPage();
  await other.goto(`${host.origin}/spring/solo.html#results`);
  await other.getByLabel('Or paste results').press('ControlOrMeta+V');
  await button(other, 'Add pasted results').click();
  await other
    .getByRole('row', { name: /^Zoë 1 1 of 2 Finished Right Nothing Wrong Still nothing/ })
    .waitFor();
  await expectAccessible(other);

  await other.goto(homeworkAt('autumn'));
  await button(other, 'Start').waitFor();
  await button(other, 'My results').click();
  await other.getByText('0 of 1 lesson finished').waitFor();
  await button(other, 'Shared computer? Delete my progress').click();
  await button(other, 'Delete it').click();
  await page.getByText('0 of 1 lesson finished').waitFor();
  await page.reload();
  await button(page, 'Start').waitFor();
});

test('results of release 0.3 go to the site where the lesson was played', async () => {
  const result = { id: '05-both-said-yes', title: '', isFinished: true, questions: [] };
  const owner = { key: `homework:${result.id}`, tab: '', since: 0, isDisposable: false };
  const stores = [
    { name: 'chunks', autoIncrement: false, records: [], indexes: [] },
    { name: 'owners', autoIncrement: false, keyPath: 'key', records: [{ value: owner }], indexes: [] },
  ];
  const stored = {
    origin: host.origin,
    localStorage: [{ name: `quorum-call:homework:result:${result.id}`, value: JSON.stringify(result) }],
    indexedDB: [{ name: 'quorum-call-solo:/spring/', version: 1, stores }],
  };
  const page = await newPage({ storageState: { cookies: [], origins: [stored] } });
  for (const [site, finished] of [
    ['autumn', 0],
    ['spring', 1],
    ['autumn', 0],
  ]) {
    await page.goto(`${host.origin}/${site}/solo.html?homework#course=seminar`);
    await page.getByText(`${finished} of 7 lessons finished`).waitFor();
  }
});

test('a long lesson is shared by a short link, with its file from the student or from beside the site', async () => {
  const page = await newPage();
  await page.goto(`${host.origin}/spring/index.html#/editor/01-who-may-write`);
  await page.getByLabel('Title', { exact: true }).fill('Shared by file');
  await button(page, 'Share').click();
  await page.getByText('cut links at about 2,000').waitFor();
  const link = await page.getByRole('textbox', { name: 'Short link' }).inputValue();
  expect(link.length).toBeLessThan(200);
  const downloading = page.waitForEvent('download');
  await button(page, 'Save homework file').click();
  const download = await downloading;

  await page.goto(link);
  await page.getByText(download.suggestedFilename()).waitFor();
  await page.getByLabel('Open a homework file').setInputFiles('package.json');
  await page.getByText('package.json is not a lesson').waitFor();
  await page.getByLabel('Open a homework file').setInputFiles(await download.path());
  await page.getByRole('heading', { name: 'Shared by file' }).first().waitFor();

  copyFileSync(await download.path(), path.join(host.folder, 'spring', download.suggestedFilename()));
  await page.goto('about:blank');
  await page.goto(link);
  await page.getByRole('heading', { name: 'Shared by file' }).first().waitFor();
  await button(page, 'My results').waitFor();
});

test('an iPhone warns before the first step of homework that another site embeds', async () => {
  const link = `${host.origin}/spring/solo.html?homework#course=seminar`;
  // The permissions that the manual tells a course site to give must be enough.
  const [, sandbox] = /it must include `([^`]+)`/.exec(readFileSync('docs/operating/static-site.md', 'utf8'));
  writeFileSync(
    path.join(host.folder, 'course.html'),
    `<iframe src="${link}" sandbox="${sandbox}" height="600"></iframe>`,
  );
  const userAgent =
    'Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) CriOS/126.0 Mobile/15E148 Safari/604.1';
  const page = await newPage({ userAgent });
  await page.goto(`http://127.0.0.1:${host.port}/course`);
  const frame = page.frameLocator('iframe');
  const opening = page.context().waitForEvent('page');
  await frame.getByRole('link', { name: 'Open in its own tab' }).click();
  await (await opening).getByText('0 of 7 lessons finished').waitFor();
  await frame.getByRole('button', { name: 'Continue here' }).click();
  await frame.getByText('0 of 7 lessons finished').waitFor();
});
