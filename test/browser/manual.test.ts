import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { hostExportedSite } from '../support/static-host.ts';

const stage = new SteppedStage();
const onServer = (page: string) => `http://127.0.0.1:${stage.server.port}/manual/${page}`;
const resultsOf = (page: Page) => page.getByRole('search').getByRole('link');

test('a teacher searches by keyboard, and the index loads only then', async () => {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(onServer('teaching/marks.html'));
  const input = page.getByRole('searchbox', { name: 'Search the manual' });
  await input.focus();
  expect(requests).not.toContain(onServer('search.js'));

  await input.fill('<img src=x>');
  await page.getByRole('status').getByText('for “<img src=x>”').waitFor();
  await expect.poll(() => page.getByRole('search').locator('img').count()).toBe(0);
  await page.keyboard.press('Escape');
  await expect.poll(() => resultsOf(page).count()).toBe(0);

  await page.keyboard.type('export grades');
  await page.getByRole('status').getByText('for “export grades”').waitFor();
  await expectAccessible(page);
  for (const key of ['Enter', 'ArrowDown', 'ArrowUp', 'Enter']) await page.keyboard.press(key);
  await page.waitForURL(onServer('teaching/marks.html#export-grades'));
  // The results would cover the section.
  await expect.poll(() => resultsOf(page).count()).toBe(0);
  expect(requests.filter((url) => url === onServer('search.js'))).toHaveLength(1);
});

test('on an exported site, a small phone searches again after the connection failed', async () => {
  const host = await hostExportedSite();
  onTestFinished(() => host.close());
  const page = await stage.newPage({ viewport: { width: 320, height: 568 }, colorScheme: 'dark' });
  await page.route('**/search.js', (route) => route.abort(), { times: 1 });
  await page.goto(`${host.url}manual/reference/systems/etcd.html`);
  await page.getByRole('searchbox').fill('phones cannot connect');
  await page.getByRole('status').getByText('Couldn’t load the search').waitFor();
  await page.keyboard.press('Enter');
  await resultsOf(page).first().waitFor();
  await page.getByText('Contents', { exact: true }).click();
  await expectAccessible(page);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

  await resultsOf(page).first().click();
  await page.waitForURL(`${host.url}manual/teaching/troubleshooting.html#phones-cannot-connect`);
  expect(host.missing).toEqual([]);
});

test('the search works in a manual that is opened from a folder', async () => {
  const page = await stage.newPage();
  await page.goto(pathToFileURL(path.resolve('dist/client/manual/index.html')).href);
  await page.getByRole('searchbox').fill('MongoDB rollback');
  await resultsOf(page).first().click();
  await page.waitForURL(/\/manual\/reference\/systems\/mongodb\.html#rollback$/);
});

test('without scripts, a phone has the contents and no search', async () => {
  const page = await stage.newPage({ viewport: { width: 390, height: 664 }, javaScriptEnabled: false });
  await page.goto(onServer('teaching/shop.html'));
  const contents = page.getByRole('navigation', { name: 'Contents' });
  await expect.poll(() => page.getByRole('searchbox').or(contents).count()).toBe(0);
  await page.getByText('Contents', { exact: true }).click();
  await contents.getByText('Operating').click();
  await contents.getByRole('link', { name: 'Monitoring' }).click();
  await page.waitForURL(onServer('operating/monitoring.html'));
});
