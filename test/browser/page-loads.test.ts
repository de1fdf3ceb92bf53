import { readdirSync, readFileSync } from 'node:fs';
import type { Page, Route } from 'playwright-core';
import { expect, test } from 'vitest';
import { t as canvasNotes } from '#client/src/features/teaching-notes/canvas/messages.ts';
import { t as commonNotes } from '#client/src/features/teaching-notes/messages.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { Stage } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';
import { largeButton, notesOf } from '../support/dashboard.ts';
import { loadPage, VISITS } from '../support/page-loads.ts';

const stage = new Stage();

const NOTE_TEXTS = [commonNotes('unplanned'), canvasNotes('heal.ask')];

// scripts/support/build/page-chunks.ts decides which files a page needs.
test.each([
  ['start page', 30, 750],
  ['console', 36, 1220],
  ['wall', 30, 665],
  ['Play alone', 50, 1700],
  ['Play alone on a phone', 38, 1480],
  ['homework', 25, 1060],
  ['practice', 11, 355],
  ['student’s phone', 18, 220],
] as const)('%s opens with at most %i requests and %i kB', async (name, maxRequests, maxKb) => {
  const { requests, bytes } = await loadPage(stage.browser, stage.server.port, VISITS[name]);
  expect(requests.length, requests.map(({ url }) => url).join('\n')).toBeLessThanOrEqual(maxRequests);
  expect(bytes / 1000).toBeLessThanOrEqual(maxKb);
  expect(bytes / 1000).toBeGreaterThan(maxKb / 2);
});

test('only the console downloads the teaching notes, which give the answers away', async () => {
  const withNotes = readdirSync('dist/client/assets').filter(
    (file) =>
      file.endsWith('.js') &&
      NOTE_TEXTS.some((text) => readFileSync(`dist/client/assets/${file}`, 'utf8').includes(text)),
  );
  const opened = await stage.open(setupForm(setupOf('quorum-loss'), 0));
  const [phone, wall] = [await opened.student('Ada'), await opened.wall()];
  const teacher = await opened.page(opened.room.consoleUrl, { viewport: { width: 1366, height: 768 } });
  await largeButton(teacher).getByText('Start painting').click();
  await notesOf(teacher).getByText(canvasNotes('warmUp.say')).waitFor();
  await wall.getByText('Warm-up').first().waitFor();
  await phone.getByRole('heading', { name: 'Get ready to paint' }).waitFor({ state: 'detached' });

  const downloadedNotes = async (page: Page) => {
    const urls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    return withNotes.filter((file) => urls.some((url) => url.endsWith(`/${file}`)));
  };
  await expectNow(downloadedNotes(teacher)).not.toEqual([]);
  for (const page of [phone, wall]) await expectNow(downloadedNotes(page)).toEqual([]);
});

test('Play alone offers its button only when the wall and the phone show something', async () => {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const heldFrames: Route[] = [];
  await page.route('**/pane.html*', (route) => void heldFrames.push(route));
  await page.goto(`http://127.0.0.1:${stage.server.port}${VISITS['Play alone'].address()}`, {
    waitUntil: 'commit',
  });
  await page.getByRole('heading', { name: /Your node: n\d/ }).waitFor();
  await expect.poll(() => heldFrames.length).toBe(2);
  const button = page.getByRole('region', { name: 'What to do next' }).getByRole('button');

  for (const route of heldFrames) {
    await expectNow(button.innerText()).toBe('One moment…');
    await route.continue();
    await route
      .request()
      .frame()
      .getByText(/^(You|Get ready to paint)$/)
      .first()
      .waitFor();
  }
  await VISITS['Play alone'].ready(page);
});

test('solo.html names no more scripts and styles than a browser requests at once', () => {
  const files = readFileSync('dist/client/solo.html', 'utf8').match(/assets\/[\w.-]+/g);
  expect(files.length, files.join('\n')).toBeLessThanOrEqual(6);
});

test('the styles that all pages share do not change how a page prints', () => {
  const shared = readdirSync('dist/client/assets').filter((file) => /^styles-.*\.css$/.test(file));
  expect(shared).toHaveLength(1);
  expect(readFileSync(`dist/client/assets/${shared[0]}`, 'utf8').includes('@page')).toBe(false);
});
