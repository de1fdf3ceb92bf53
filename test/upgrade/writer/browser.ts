import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { launchBrowser } from '../../support/chromium.ts';
import { type HomeworkPage, SMALL_LAPTOP } from '../homework-page.ts';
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
