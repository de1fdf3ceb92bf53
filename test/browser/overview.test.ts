import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { addPdf, leadOn, newPlan, press, slideOn, teach } from '../slides/teach-slides.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { Stage } from '../support/browser.ts';
import { fromMenu } from '../support/dashboard.ts';

const stage = new Stage();

/** A folder in which the screens are saved as pictures. */
const SCREENSHOTS = process.env.SCREENSHOTS;
const TABLET = { width: 820, height: 1180 };
const QUESTION = { text: 'Is this history linearizable?', choices: [{ text: 'Yes' }, { text: 'No' }] };

const overviewOf = (page: Page) => page.getByRole('dialog', { name: 'Overview' });
const tileOf = (page: Page, name: string) => page.locator(`[data-tile][aria-label^="${name} ·"]`);
const focusedOn = (page: Page) => page.locator(':focus').getAttribute('aria-label');

async function photograph(page: Page, name: string): Promise<void> {
  if (SCREENSHOTS === undefined) return;
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: path.join(SCREENSHOTS, `${name}-${colorScheme}.png`) });
  }
}

/** Teaches a PDF's first pages up to slide 3, with a question after slide 4 and a round at the end. */
async function lecture(file: string, last: number) {
  const page = await newPlan(stage);
  await addPdf(page, file);
  await press(page, 'Done');
  const key = 'quorum-call:plan:mine';
  const plan = JSON.parse(await page.evaluate((name) => localStorage.getItem(name), key));
  const [row] = plan.items;
  plan.items = [
    { ...row, id: 'a', minutes: 8, pdf: { ...row.pdf, last: 4 } },
    { id: 'q', kind: 'question', question: QUESTION, key: 1 },
    { ...row, id: 'b', minutes: 30, pdf: { ...row.pdf, first: 5, last } },
    { id: 'r', kind: 'round', part: 'live-class', steps: ['split-brain'] },
  ];
  await page.evaluate(([name, json]) => localStorage.setItem(name, json), [key, JSON.stringify(plan)]);
  await page.reload();
  const opened = await teach(stage, page);
  const wall = await page.context().newPage();
  await wall.goto(new URL(opened.room.screenUrl, page.url()).href);
  await press(page, 'Next: your slides');
  for (const number of [2, 3]) await leadOn(page, 'Next slide', () => slideOn(wall, number));
  return { page, wall, opened };
}

test('the overview opens by O on either window, and works by keyboard', async () => {
  const { page, wall } = await lecture('lecture', 25);
  const loaded = () =>
    page.evaluate<string>(`performance.getEntriesByType('resource').map(({ name }) => name).join()`);
  expect(await loaded()).not.toMatch(/\/Overview-/);
  await wall.keyboard.press('o');
  await tileOf(page, 'Slide 25').locator('[data-drawn]').waitFor();
  expect(await loaded()).toMatch(/\/Overview-/);
  await expectNow(focusedOn(page)).toBe('Slide 3 · On the wall');
  await expectAccessible(page);
  await photograph(page, '25');

  await page.keyboard.press('ArrowDown');
  await expectNow(focusedOn(page)).toBe('Slide 9 · To come');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Start at slide 5' }).waitFor();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expectNow(focusedOn(page)).toBe('Slide 9 · To come');
  await page.keyboard.type('1\n');
  await slideOn(wall, 1);
  await overviewOf(page).waitFor({ state: 'detached' });
  await photograph(page, 'looking-back');

  await page.getByRole('button', { name: 'Back', exact: true }).focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await tileOf(page, 'Slide 1').waitFor();
  await page.keyboard.type('12\n');
  await photograph(page, '25-menu');
  await page.keyboard.press('Enter');
  await slideOn(wall, 12);
  await overviewOf(page).waitFor({ state: 'detached' });
  await expectNow(page.locator(':focus').innerText()).toBe('Overview');
  for (const key of ['o', 'Escape']) {
    await page.keyboard.press('o');
    await tileOf(page, 'Slide 11').and(page.getByLabel('Skipped')).waitFor();
    await photograph(page, '25-skipped');
    await page.keyboard.press(key);
    await overviewOf(page).waitFor({ state: 'detached' });
  }
});

test('a double click does one thing, and the class sees no page or question that is to come', async () => {
  const { page, wall } = await lecture('lecture', 5);
  // The second clicks land on Five nodes, on the tile again, and on Next slide.
  await page.getByRole('button', { name: 'Overview' }).dblclick({ delay: 60 });
  await tileOf(page, 'Slide 5').locator('[data-drawn]').waitFor();
  await photograph(page, '5');
  await tileOf(page, 'Live round: Split brain').dblclick();
  await page.getByRole('button', { name: 'Leave out' }).dblclick({ delay: 60 });
  await page.getByRole('button', { name: 'Split brain · Left out' }).waitFor();
  await page.getByRole('button', { name: 'Back to “Slide 3”' }).dblclick({ delay: 60 });
  await fromMenu(page, 'Present on this screen');
  await slideOn(page, 3);
  await photograph(page, 'presented-bar');

  await press(page, 'Overview');
  await tileOf(page, 'Slide 3').locator('[data-drawn]').waitFor();
  await expectNow(focusedOn(page)).toBe('Slide 3 · On the wall');
  await expectNow(overviewOf(page).locator('canvas').count()).toBe(3);
  await expectNow(overviewOf(page).innerHTML()).not.toMatch(/linearizable|Minute/);
  await expectNow(tileOf(page, 'Slide 5').innerText()).toBe('Slide 5');
  await photograph(page, 'presented');
  await page.keyboard.press('b');
  await wall.locator('[data-blank]').waitFor();
});

test('of 200 pages only those in view are drawn, and a tablet without the PDF leads by touch', async () => {
  const { page, wall, opened } = await lecture('200-pages', 200);
  await press(page, 'Overview');
  await tileOf(page, 'Slide 20').locator('[data-drawn]').waitFor();
  await photograph(page, '200');
  await page.keyboard.press('End');
  await tileOf(page, 'Slide 200').locator('[data-drawn]').waitFor();
  await expectNow(tileOf(page, 'Slide 100').locator('[data-drawn]').count()).toBe(0);
  await page.setViewportSize(TABLET);
  await page.keyboard.press('Home');
  await tileOf(page, 'Slide 22').locator('[data-drawn]').waitFor();
  await photograph(page, '200-tablet');

  const tablet = await opened.page(opened.room.consoleUrl, { viewport: TABLET, hasTouch: true });
  await slideOn(tablet, 3);
  await photograph(tablet, 'tablet-console');
  await tablet.getByRole('button', { name: 'Overview' }).tap();
  await tileOf(tablet, 'Slide 7').tap();
  const menu = await overviewOf(tablet).getByRole('group').boundingBox();
  expect(menu.x + menu.width).toBeLessThanOrEqual(TABLET.width);
  await photograph(tablet, 'tablet-without-pdf');
  // This tap only closes the menu.
  await tileOf(tablet, 'Slide 1').tap();
  await tileOf(tablet, 'Slide 150').tap();
  await expectNow(tileOf(tablet, 'Slide 3').getAttribute('aria-current')).toBe('step');
  await tablet.getByRole('button', { name: 'Skip to here' }).tap();
  await slideOn(wall, 150);
});
