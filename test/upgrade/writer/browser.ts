import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { launchBrowser } from '../../support/chromium.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../homework-page.ts';
import type { Release } from './release.ts';

export const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Opens a page in a browser profile of its own. */
export async function open(browser: Browser, url: string): Promise<Page> {
  const context = await browser.newContext(SMALL_LAPTOP);
  context.setDefaultTimeout(90_000);
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Closes the profile's pages, and returns its localStorage and IndexedDB in Playwright's format. */
export async function closeAndReadStorage(context: BrowserContext) {
  for (const page of context.pages()) await page.close();
  const [{ origin: _origin, ...storage }] = (await context.storageState({ indexedDB: true })).origins;
  await context.close();
  return storage;
}

/** Leaves a finished and an unfinished draft, and returns the homework link of the finished one. */
export async function writeDrafts(release: Release, browser: Browser, url: string): Promise<string> {
  const page = await open(browser, `${url}/editor/05-both-said-yes`);
  await field(page, 'Title').fill('Zwei Wahrheiten: café edition');
  await field(page, 'Question').fill('Both sides write during the partition. Which colour is left?');
  await page.getByRole('status').filter({ hasText: 'Ready to teach' }).waitFor();
  const download = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  release.save('teacher-lesson.json', readFileSync(await (await download).path()));
  await button(page, 'Share as homework').click();
  const link = await field(page, 'Homework link').inputValue();

  await page.goto(`${url}/editor/04-one-copy`);
  await field(page, 'Title').fill('One copy, unfinished');
  await page.getByRole('group', { name: 'Step 1' }).getByLabel('Value', { exact: true }).fill('');
  await page.getByRole('status').filter({ hasText: 'Step 1 (value)' }).waitFor();
  release.save('browser/drafts.json', { storage: await closeAndReadStorage(page.context()) });
  return link;
}

export async function copyLink(
  browser: Browser,
  url: string,
  label: string,
  course?: string,
): Promise<string> {
  const page = await open(browser, url);
  if (course !== undefined) await page.getByRole('radio', { name: course }).check({ force: true });
  const link = await field(page, label).inputValue();
  await page.context().close();
  return link;
}

/** Closes the tab, and stores the link, the browser's storage and what the student saw last. */
export async function interrupt(release: Release, name: string, link: string, homework: HomeworkPage) {
  // The page stores its progress in the background.
  await sleep(1000);
  const { pathname, search, hash } = new URL(link);
  release.save(`browser/${name}.json`, {
    link: pathname + search + hash,
    slide: await homework.slide.getAttribute('data-slide'),
    task: (await homework.task.allInnerTexts())[0],
    storage: await closeAndReadStorage(homework.page.context()),
  });
}

export async function writeLessonHomework(release: Release, browser: Browser, name: string, link: string) {
  const homework = new HomeworkPage(await open(browser, link));
  await homework.playUntilTask('n4, which wrote green');
  await interrupt(release, name, link, homework);
}

/** Starts the release's server and a browser for the duration of `use`. */
export async function withBrowser(release: Release, use: (browser: Browser, url: string) => Promise<void>) {
  const { url, stop } = await release.startServer();
  const browser = await launchBrowser();
  try {
    await use(browser, url);
  } finally {
    await browser.close();
    await stop('SIGTERM');
  }
}
