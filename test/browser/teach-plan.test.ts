import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { request } from '../support/api.ts';
import { join } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { fromMenu, largeButton } from '../support/dashboard.ts';

const stage = new SteppedStage();

/** A folder in which the console and the class's page are saved as pictures. */
const SCREENSHOTS = process.env.SCREENSHOTS;
const QUESTION = 'Can a <b>bank</b> choose AP for payments?';
const PLAN = {
  version: 1,
  id: 'mine',
  title: 'Lecture 9: Replication and CAP',
  items: [
    { id: 'a', kind: 'pause', title: 'Replication', minutes: 20 },
    {
      id: 'b',
      kind: 'question',
      question: { text: QUESTION, choices: [{ text: 'Yes' }, { text: 'No' }] },
      key: 0,
    },
    { id: 'c', kind: 'lesson', part: '37-nobody-has-both' },
    { id: 'd', kind: 'lesson', part: '34-quorums-by-hand' },
    { id: 'e', kind: 'case', skill: 'quorum-size', level: 2 },
    { id: 'f', kind: 'round', part: 'live-class', steps: ['split-brain'] },
    { id: 'g', kind: 'round', part: 'live-shop' },
  ],
};

async function photograph(page: Page, name: string): Promise<void> {
  if (SCREENSHOTS === undefined) return;
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: path.join(SCREENSHOTS, `${name}-${colorScheme}.png`) });
  }
}

test('a browser that has never seen the plan teaches it by the large button, and skips ahead in its list', async () => {
  const opened = await stage.open({ lesson: '37-nobody-has-both' });
  const { code, secret, id, consoleUrl, screenUrl } = opened.room;
  await request(opened.origin, `POST /api/classrooms/${code}/teaching-plan`, secret, { teachingPlan: PLAN });
  await stage.clock.request(() => join(opened.origin, code, 'Ngozi'));
  const page = await opened.page(consoleUrl, { viewport: { width: 1366, height: 768 } });
  const wall = await opened.page(screenUrl, { viewport: { width: 1280, height: 720 } });
  async function press(label: string): Promise<void> {
    await expect.poll(() => largeButton(page).innerText()).toBe(label);
    await stage.clock.request(() => largeButton(page).click());
  }

  await press('Next: your slides');
  await page.getByRole('heading', { name: 'Replication', level: 1 }).waitFor();
  await wall.getByRole('main').getByText('Replication', { exact: true }).waitFor();
  await photograph(page, 'pause');
  await expectNow(wall.content()).not.toContain('for payments');
  await press('Next: your question');
  await wall.getByText(QUESTION).first().waitFor();
  await press('Show the answer');
  await press('Next lesson: Why nobody can have both');
  await expect.poll(() => largeButton(page).innerText()).toBe('Start the lesson');

  await fromMenu(page, 'Overview');
  const dialog = page.getByRole('dialog', { name: 'Overview' });
  await dialog.getByText('On the wall').waitFor();
  await photograph(page, 'parts');
  await dialog.getByRole('button', { name: 'Split brain' }).click();
  await stage.clock.request(() => dialog.getByRole('button', { name: 'Skip to here' }).click());
  await wall.getByText('last write wins').first().waitFor();
  await photograph(page, 'round');

  await page.goto(`${opened.origin}/recordings?class=${id}`);
  const plan = page.getByRole('region', { name: PLAN.title });
  await plan.getByText('stopped here').waitFor();
  await expect.poll(() => plan.getByText('left out', { exact: true }).count()).toBe(3);
  await photograph(page, 'class');
});
