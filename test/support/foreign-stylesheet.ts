import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import type { BrowserSession } from './browser-session.ts';

/** Adds a stylesheet as Chrome's translator does. Its rules cannot be read, because it is from another origin. */
export async function addForeignStylesheet(session: BrowserSession, page: Page): Promise<void> {
  await page.evaluate(`new Promise((resolve) => {
    const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', onload: resolve, onerror: resolve });
    link.href = location.origin.replace('127.0.0.1', 'localhost') + '/translator.css';
    document.head.append(link);
  })`);
  // The policy blocks it, which is reported twice: as a violation, and as a request to another host.
  await expect.poll(() => session.errors.length).toBeGreaterThanOrEqual(2);
  expect(session.takeErrors()).toEqual(Array(2).fill(expect.stringContaining('translator.css')));
}
