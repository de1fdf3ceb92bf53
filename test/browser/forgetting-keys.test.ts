import type { BrowserContext, Locator, Page } from 'playwright-core';
import { test } from 'vitest';
import { request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { join } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import type { BrowserClass } from '../support/browser.ts';
import { fromMenu } from '../support/dashboard.ts';
import { foundInBrowser, foundInFolder } from '../support/leftovers.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 } };
const CLASS_NAME = 'Marked seminar';

const button = (root: Page | Locator, name: string | RegExp) =>
  root.getByRole('button', { name, exact: true });
const expectConsole = (page: Page) => button(page, 'All controls').waitFor();
const expectNoKey = (page: Page) => page.getByLabel('Private console link or key').waitFor();
const expectMarks = (page: Page) => page.getByText('Nobody has answered a question').waitFor();
const tracesOf = ({ room }: BrowserClass) => [room.secret, room.secret.slice(0, 6), room.id, CLASS_NAME];

/** A named class with one student, and its console as its private link opens it. */
async function openByLink() {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 3 });
  const { origin, room } = opened;
  await request(origin, `PATCH /api/classes/${room.id}`, room.secret, { name: CLASS_NAME });
  await stage.clock.together(() => join(origin, room.code, 'Quillon'));
  const page = await opened.page(room.consoleUrl, LAPTOP);
  await expectConsole(page);
  return { opened, page, context: page.context(), consoleUrl: `${origin}/console/${room.code}` };
}

async function newTab(context: BrowserContext, url: string): Promise<Page> {
  const tab = await context.newPage();
  await tab.goto(url);
  return tab;
}

async function tabOpenedBy(page: Page, press: () => Promise<void>): Promise<Page> {
  const [tab] = await Promise.all([page.context().waitForEvent('page'), press()]);
  return tab;
}

async function remember(page: Page): Promise<void> {
  await fromMenu(page, 'Links and keys');
  await button(page, 'Remember on this device').click();
  await page.getByText('This browser remembers the teacher key').waitFor();
  await page.keyboard.press('Escape');
}

test('a key from a link lasts as long as its tab and the tabs opened from it, except the wall', async () => {
  const { opened, page, context, consoleUrl } = await openByLink();
  await page.reload();
  await expectConsole(page);
  const marks = await tabOpenedBy(page, () => fromMenu(page, 'Results and marks'));
  await expectMarks(marks);
  await page.keyboard.press('Escape');
  const wall = await tabOpenedBy(page, () => fromMenu(page, 'Open the wall'));
  await wall.locator('[data-wall]').waitFor();
  await page.close();

  const home = await tabOpenedBy(marks, () =>
    marks.locator('a[href="/"]').first().click({ button: 'middle' }),
  );
  await home.getByRole('region', { name: 'Your class' }).getByText(CLASS_NAME).waitFor();
  for (const tab of [marks, home]) await tab.close();

  await expectNow(foundInBrowser(context, tracesOf(opened))).toEqual([]);
  await expectNoKey(await newTab(context, consoleUrl));
});

test('forgetting offers the link, removes the class from every tab, and leaves another class alone', async () => {
  const { opened, page, context, consoleUrl } = await openByLink();
  const { origin, room } = opened;
  await remember(page);
  const other = await stage.open({ system: 'single-copy', nodes: 3 });
  const otherConsole = await newTab(context, origin + other.room.consoleUrl);
  await button(otherConsole, 'Menu').click();
  const marks = await newTab(context, `${origin}/recordings?class=${room.id}&tab=marks`);
  await expectMarks(marks);

  const home = await newTab(context, origin);
  await home.getByRole('region', { name: 'Your class' }).getByText(CLASS_NAME).waitFor();
  await button(home, `Forget ${room.code} on this device`).click();
  const link = await home.getByLabel(`Private link of ${room.code}`, { exact: true }).inputValue();
  await expectAccessible(home);
  await expectNow(foundInBrowser(context, tracesOf(opened))).toEqual(tracesOf(opened));
  await button(home, 'Forget the class').click();

  await expectNoKey(page);
  await marks.getByText('Is this your class?').waitFor();
  await marks.goto(origin);
  await expectNow(home.getByText(CLASS_NAME).count()).toBe(0);
  await expectNow(foundInBrowser(context, tracesOf(opened))).toEqual([]);
  await expectNow(otherConsole.getByRole('dialog', { name: 'Menu' }).isVisible()).toBe(true);
  await expectNoKey(await newTab(context, consoleUrl));
  await expectConsole(await newTab(context, link));
});

test('signing out needs no password, and reaches a tab that was on another page', async () => {
  const { opened, page, context } = await openByLink();
  const away = await newTab(context, opened.origin + opened.room.consoleUrl);
  await expectConsole(away);
  await away.goto(`${opened.origin}/healthz`);

  const list = await newTab(context, `${opened.origin}/recordings`);
  await button(list, 'Sign out').click();
  await button(list, 'Forget the keys and sign out').click();
  await expectNoKey(page);
  await away.goBack();
  await expectNoKey(away);
  await expectNow(foundInBrowser(context, tracesOf(opened))).toEqual([]);
});

test('a changed key is shown, and remembered until its link is saved', async () => {
  const { opened, page, context, consoleUrl } = await openByLink();
  await fromMenu(page, 'Links and keys');
  await button(page, 'Change the teacher key').click();
  const link = await page
    .getByRole('dialog')
    .getByLabel('Your private console link', { exact: true })
    .inputValue();
  const secret = new URL(link).hash.slice(1);
  await expectAccessible(page);
  await expectNow(foundInBrowser(context, [opened.room.secret, secret])).toEqual([secret]);
  await page.close();

  const next = await newTab(context, consoleUrl);
  await fromMenu(next, 'Save your private link');
  await button(next, 'I have saved it').click();
  await next.reload();
  await expectConsole(next);
  await next.close();
  await expectNow(foundInBrowser(context, [secret, ...tracesOf(opened)])).toEqual([]);
});

test('a deleted class leaves nothing in the browser or in the data folder', async () => {
  const { opened, page, context } = await openByLink();
  const { origin, room } = opened;
  await page.goto(origin);
  await page.getByRole('link', { name: 'Results and plan' }).click();
  await page.getByRole('link', { name: 'Settings' }).click();
  await expectNow(foundInFolder(stage.server.dataDir, [room.id])).toEqual([room.id]);
  await button(page, 'Delete class').click();
  await button(page, 'Delete').click();
  await page.getByRole('heading', { name: 'Classes', exact: true }).waitFor();

  await expectNow(foundInBrowser(context, [...tracesOf(opened), room.code])).toEqual([]);
  await expectNow(foundInFolder(stage.server.dataDir, [room.id])).toEqual([]);
});
