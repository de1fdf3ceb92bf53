import type { Page } from 'playwright-core';

/** Adds a stylesheet as Chrome's translator does. Its rules cannot be read, because it is from another origin. */
export async function addForeignStylesheet(page: Page): Promise<void> {
  await page.evaluate(`new Promise((resolve) => {
    const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', onload: resolve, onerror: resolve });
    link.href = location.origin.replace('127.0.0.1', 'localhost') + '/translator.css';
    document.head.append(link);
  })`);
}
