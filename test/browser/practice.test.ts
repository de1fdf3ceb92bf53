import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { t as caseText } from '#client/src/features/practice/case/messages.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { BrowserSession } from '../support/browser-session.ts';
import { PracticePage } from '../support/practice-page.ts';
import { hostExportedSite, type StaticHost } from '../support/static-host.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

/* Practice on the exported site. `SCREENSHOTS=FOLDER` saves the screens around the cases. */

const FIRST_CASE_MAX_KB = 470;
const PHONE = { viewport: { width: 390, height: 664 } };

const session = new BrowserSession();
let site: StaticHost;
beforeAll(async () => void (site = await hostExportedSite()));
afterAll(() => site.close());

const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });

async function inspect(page: Page, name: string): Promise<void> {
  await expectAccessible(page);
  const folder = process.env['SCREENSHOTS'];
  if (folder === undefined) return;
  mkdirSync(folder, { recursive: true });
  await page.screenshot({ path: path.join(folder, `${name}.png`) });
}

test.each([
  ['practice', 'solo.html#practice=quorum-size'],
  ['homework', 'solo.html?homework#skills=quorum-size&practice=quorum-size'],
  ['practice in German', 'solo.html#lang=de&practice=quorum-size'],
])(
  `the first case of %s needs no worker, no engine and at most ${FIRST_CASE_MAX_KB} kB`,
  async (_, address) => {
    const page = await session.newPage(PHONE);
    site.sent.length = 0;
    await page.goto(site.url + address);
    await page.locator('footer button').click();
    await page.getByRole('radio').first().waitFor();

    const kilobytes = site.sent.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;
    expect(kilobytes, JSON.stringify(site.sent, null, 1)).toBeLessThanOrEqual(FIRST_CASE_MAX_KB);
    const scripts = site.sent
      .filter((file) => /assets\/.*\.js$/.test(file.path))
      .map((file) => readFileSync(`dist/client/assets/${path.basename(file.path)}`, 'utf8'));
    const systems = SYSTEMS.filter(({ summary }) => scripts.some((text) => text.includes(summary)));
    expect([systems.map(({ id }) => id), page.workers()]).toEqual([[], []]);
  },
);

test('a lesson leads into its skill, which survives Back, a reload and a second tab, and then to the next part', async () => {
  const page = await session.newPage(PHONE);
  const practice = new PracticePage(page);
  await page.goto(`${site.url}solo.html#play&lesson=05-both-said-yes`);
  await new HomeworkPage(page).finish();
  await link(page, 'Skip to part 9').waitFor();
  await inspect(page, 'after the lesson');
  await link(page, 'Practise').click();
  await practice.press(caseText('tryCase'));
  await practice.answer('last-write', true, false);
  await practice.press(caseText('watch'));
  await practice.press('Next');
  await page.getByText('The links work again.').first().waitFor();

  const other = await page.context().newPage();
  await other.goto(`${site.url}solo.html#learn`);
  await link(other, /^Practice: /).click();
  await inspect(other, 'all skills');
  await link(other, 'Continue: Which write survives?').click();
  await other.locator('[data-feedback]').getByText(caseText('wrong')).waitFor();
  await other.goBack();
  await other.getByRole('img', { name: '0 of 4 levels passed' }).nth(7).waitFor();

  await page.reload();
  await practice.press(caseText('next'));
  await practice.answer('last-write', true, true, true, true);
  await link(other, /^Which write survives.*Done$/).waitFor();
  await practice.press('Next part');
  await page.getByText('Part 9 of 11').last().waitFor();
  expect(site.missing).toEqual([]);
});

test('skills that a teacher sets come back in the table of results, with level and cases', async () => {
  const teacher = await session.newPage({ viewport: { width: 1366, height: 768 } });
  await teacher.goto(`${site.url}index.html#/lessons`);
  await teacher.getByRole('button', { name: 'Set homework' }).first().click();
  await teacher.getByRole('combobox', { name: 'What to set' }).selectOption('skills');
  for (const name of [/^How large a quorum/, /^What is in the cart/])
    await teacher.getByRole('checkbox', { name }).check();
  await inspect(teacher, 'set homework');

  const page = await session.newPage(PHONE);
  const practice = new PracticePage(page);
  await page.goto(await teacher.getByRole('textbox', { name: 'Homework link' }).inputValue());
  await practice.press('Start: How large a quorum?');
  await practice.press(caseText('tryCase'));
  await practice.answer('quorum-size', false, true, true, true, true);
  await practice.press('Next skill');
  await practice.press(caseText('tryCase'));
  await practice.answer('cart', true);
  await page.goBack();
  await page.goBack();
  await page.getByText('1 of 2 skills finished').waitFor();
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await inspect(page, 'homework');
  const file = await new HomeworkPage(page).saveResultFile();

  await teacher.goto(`${site.url}solo.html#results`);
  await teacher.locator('input[type=file]').setInputFiles(file);
  const row = teacher.getByRole('row', { name: /^Ada/ });
  await expect.poll(() => row.innerText()).toMatch(/Started\s+Level 2, 1 case\s+Finished\s+Level 4, 5 cases/);
  await inspect(teacher, 'results');

  await practice.press('Shared computer? Delete my progress');
  await practice.press('Delete it');
  await page.getByText('0 of 2 skills finished').waitFor();
  await expectNow(page.evaluate(() => Object.keys(localStorage).join())).not.toContain('practice');
});
