import { readdirSync, readFileSync } from 'node:fs';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';
import { HEAVY } from '../support/heavy-lessons.ts';
import { hostExportedSite, type StaticHost } from '../support/static-host.ts';
import { fromMenu } from '../support/dashboard.ts';
import { sweepRow } from '../support/sweep.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const LESSON = '05-both-said-yes';
const LAPTOP: BrowserContextOptions = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' };

const stage = new SteppedStage();
let site: StaticHost;

beforeAll(async () => void (site = await hostExportedSite()));
afterAll(() => site.close());
afterEach(() => expect(site.missing.splice(0)).toEqual([]));

const wall = (page: Page) => page.getByRole('region', { name: 'Wall' });
const waitedFor = (page: Page) => page.locator('iframe.waited-for:visible').first();
const primary = (page: Page) => page.locator('footer button').last();
const turn = (page: Page) => waitedFor(page).contentFrame().getByRole('region', { name: 'Your turn' });

/** Does what a rehearsal asks for, choosing the first answer, until `isDone`. */
async function play(page: Page, isDone: () => Promise<boolean>): Promise<void> {
  const step = async (): Promise<boolean> => {
    await primary(page).waitFor();
    // Read before `isDone`, so that a card which arrives between the two is not tapped.
    const isWaiting = (await waitedFor(page).count()) > 0;
    if (await isDone()) return true;
    // A click on a disabled button would wait for it, and press it whatever its label has become.
    const target = isWaiting
      ? waitedFor(page).contentFrame().locator('main section button, main li button').first()
      : primary(page).and(page.locator('[aria-disabled=false]')).filter({ hasNotText: 'without' });
    // The page may move on between looking and pressing.
    await target.click({ timeout: 1000 }).catch(() => undefined);
    return false;
  };
  await expect.poll(step, { interval: 150 }).toBe(true);
}

test('homework embedded from the exported site survives a reload in mid-step, and saves its result', async () => {
  const page = await stage.newPage(PHONE);
  const course = `http://127.0.0.1:${site.port}/course`;
  const frame = `<iframe src="${site.url}solo.html?homework&lesson=${LESSON}" width="370" height="800"></iframe>`;
  await page.route(course, (route) =>
    route.fulfill({ contentType: 'text/html', body: `<link rel="icon" href="data:,">${frame}` }),
  );
  // A fulfilled page counts as public, and Chromium keeps those from loopback addresses.
  await page.context().grantPermissions(['local-network-access']);
  await page.goto(course);
  const shell = page.frameLocator('iframe');

  const homework = new HomeworkPage(page, shell);

  await homework.playUntil(() => homework.task.isVisible());
  const card = await homework.task.innerText();
  const slide = await homework.slide.getAttribute('data-slide');
  await page.reload();
  await expect.poll(() => homework.task.innerText()).toBe(card);
  await shell.locator(`[data-slide="${slide}"]`).waitFor();
  await expectNow(shell.getByRole('region', { name: 'Teaching notes', includeHidden: true }).count()).toBe(0);

  await shell.getByRole('button', { name: 'My results' }).click();
  await shell.getByRole('button', { name: 'Save result file' }).click();
  await shell.getByText('Enter your name').waitFor();
  await shell.getByLabel('Your name').fill('Zoë');
  const download = page.waitForEvent('download');
  await shell.getByRole('button', { name: 'Save result file' }).click();
  const file = await (await download).path();
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
    name: 'Zoë',
    lessons: [{ id: LESSON, isFinished: false }],
  });
});

test('a second tab waits until it is asked to take over, and then has the same step', async () => {
  const first = await stage.newPage(LAPTOP);
  await first.goto(`${site.url}solo.html?lesson=${LESSON}`);
  await play(first, async () => (await waitedFor(first).count()) > 0);
  const card = await turn(first).innerText();

  const second = await first.context().newPage();
  await second.goto(first.url());
  await second.getByRole('heading', { name: 'This is open in another tab' }).waitFor();
  await expect.poll(() => wall(first).isVisible()).toBe(true);
  await second.getByRole('button', { name: 'Use it here' }).click();
  await first.getByRole('heading', { name: 'This is open in another tab' }).waitFor();
  await expect.poll(() => turn(second).innerText()).toBe(card);
});

// test/client/solo.test.ts fills the storage without a browser.
const BROKEN_STORAGE = [
  [
    'blocks storage',
    `for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError'); } })`,
  ],
  [
    'storage is full',
    `IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }`,
  ],
];

test.each(sweepRow(BROKEN_STORAGE, 0))(
  'a browser that says "%s" still plays the lesson',
  async (message, script) => {
    const page = await stage.newPage(PHONE);
    await page.addInitScript(script);
    await page.goto(`${site.url}solo.html?homework&lesson=${LESSON}`);
    await page.getByRole('alert').filter({ hasText: message }).waitFor();
    const homework = new HomeworkPage(page);
    await homework.playUntil(() => homework.task.isVisible());
    await expect.poll(() => homework.task.innerText()).toContain('Write orange');
  },
);

test('free play on the product’s server shows a split brain and its replay, and leaves nothing there', async () => {
  const page = await stage.newPage(LAPTOP);
  const origin = `http://127.0.0.1:${stage.server.port}`;
  const stored = readdirSync(stage.server.dataDir, { recursive: true });
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(`${origin}/solo.html?free`);
  const screen = page.frameLocator('main iframe');
  const controls = page.getByRole('region', { name: 'Controls' });
  const wallFrame = page.frameLocator('iframe[title=Wall]');
  await controls.getByRole('button', { name: 'Cut the network' }).click();
  await controls.getByRole('button', { name: 'Heal the network' }).waitFor();
  for (const [phone, colour] of [
    [1, 'red'],
    [2, 'green'],
  ] as const) {
    const frame = page.frameLocator(`[title="Phone ${phone}"]`);
    await frame.getByRole('button', { name: `Write ${colour}` }).click();
    await frame.getByRole('region', { name: 'Your copy' }).getByText(colour).first().waitFor();
  }
  await wallFrame.getByText('Split brain').first().waitFor();
  const link = wallFrame.getByRole('button', { name: /^Links between/ });
  await expect.poll(() => link.count()).toBe(1);
  // Playwright's check of what a click would hit ignores the frame's scale.
  await link.click({ force: true });
  await controls.getByRole('button', { name: 'Reveal', exact: true }).waitFor();

  await controls.getByRole('button', { name: 'All controls' }).click();
  await fromMenu(screen, 'Replay');
  await screen.getByRole('button', { name: 'Inspect' }).click();
  await screen.getByRole('region', { name: 'Turning points' }).waitFor();
  await page.getByRole('button', { name: 'Back to the wall' }).click();
  await controls.getByRole('button', { name: 'All controls' }).click();
  await fromMenu(screen, 'Make this a lesson');
  await screen.getByText('Open in the editor').click();
  await page.waitForURL(/\/editor/);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByText('Play alone').first().waitFor();

  expect(asked.filter((url) => /\/api\/|socket\.io/.test(url))).toEqual([]);
  expect(readdirSync(stage.server.dataDir, { recursive: true })).toEqual(stored);
  const framers = async (path: string) =>
    /frame-ancestors '(\w+)'/.exec((await fetch(origin + path)).headers.get('content-security-policy'))[1];
  expect(await Promise.all(['/console/ABC', '/solo.html', '/pane.html', '/pane.html/'].map(framers))).toEqual(
    ['none', 'none', 'self', 'none'],
  );
});

test('a file that needs too much work is refused in one tab, by a nested worker, and in the editor', async () => {
  const page = await stage.newPage(LAPTOP);
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  const problem = 'needs more computation than the limit allows';
  await page.goto(`${site.url}solo.html${fileFragment(HEAVY.costly)}`);
  await page.getByText(`lesson.choices[0]: ${problem}`).waitFor();
  expect(workers).toEqual([workers[0], workers[0]]);

  await page.goto(`http://127.0.0.1:${stage.server.port}/editor${fileFragment(HEAVY.costly)}`);
  await page.getByRole('status').filter({ hasText: problem }).waitFor();
});
