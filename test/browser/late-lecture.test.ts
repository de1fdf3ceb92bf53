import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { test } from 'vitest';
import { english } from '#shared/lessons/english/index.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import { request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { largeButton } from '../support/dashboard.ts';
import { LiveClass } from './live-class.ts';

const stage = new SteppedStage();

/** A folder in which the screens are saved as pictures. */
const SCREENSHOTS = process.env.SCREENSHOTS;
const SLIDES = 'Leaders & <b>backups</b>';
const QUESTION = {
  text: 'How many of six Raft nodes may crash?',
  choices: [{ text: 'Three' }, { text: 'Two' }],
};
const PLAN = {
  ...builtInPlan('lecture'),
  id: 'mine',
  title: 'Replication and the CAP theorem',
  items: [
    { id: 'live', kind: 'round', part: 'live-class' },
    { id: 'slides', kind: 'pause', title: SLIDES, minutes: 15 },
    { id: 'crashes', kind: 'question', question: QUESTION, key: 1 },
    { id: 'proof', kind: 'lesson', part: '37-nobody-has-both' },
  ],
};

async function photograph(page: Page, name: string): Promise<void> {
  if (SCREENSHOTS === undefined) return;
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: path.join(SCREENSHOTS, `${name}-${colorScheme}.png`) });
  }
}

test('a late teacher leaves out parts, ends on what the class learned, and sends it to absent students', async () => {
  const live = await LiveClass.open(stage, { students: 8, phone: { viewport: { width: 320, height: 568 } } });
  const { console: page, wall, phone, opened } = live;
  const code = /console\/([^#/?]+)/.exec(page.url())[1];
  const key = `quorum-call:instructor:${code.replace('-', '')}`;
  const secret = await page.evaluate((name) => localStorage.getItem(name), key);
  await stage.clock.request(() =>
    request(opened.origin, `POST /api/classrooms/${code}/teaching-plan`, secret, {
      teachingPlan: PLAN,
      item: 'live',
    }),
  );
  const press = (label: string) =>
    stage.clock.request(() => largeButton(page).filter({ hasText: label }).click());
  const bar = page.getByRole('region', { name: 'The plan and its clock' });
  const overview = page.getByRole('dialog', { name: 'Overview' });
  async function leaveOut(title: string): Promise<void> {
    await overview.getByRole('button', { name: title }).click();
    await photograph(page, 'row');
    await stage.clock.request(() => overview.getByRole('button', { name: 'Leave out' }).click());
    await overview.getByRole('button', { name: `${title} · Left out` }).waitFor();
  }

  await wall.getByText(PLAN.title).waitFor();
  await photograph(page, 'lobby');
  await press('Start painting');
  await bar.getByText('Minute 5 of 70').waitFor();
  // The page's own time passes too, as it does between two steps.
  await page.clock.setSystemTime(Date.now() + 17.5 * 60_000);
  await bar.getByText('15 min behind').waitFor();
  await photograph(page, 'late');
  await expectAccessible(page);
  await expectNow(wall.getByText('behind').count()).toBe(0);
  await bar.getByRole('button', { name: 'Leave out a part…' }).click();
  for (const title of ['Split brain', 'Merging a conflict', english['37-nobody-has-both'].title])
    await leaveOut(title);
  await photograph(page, 'parts');
  await page.keyboard.press('Escape');

  await press('Next: predict');
  await live.othersVote(0, 1, 2);
  await press('Show the votes');
  await press('Cut the network');
  await stage.clock.pass(3000);
  await live.othersPaint([]);
  await stage.clock.pass(10_000);
  await live.heal();
  await press('Reveal');
  await press('Compare three systems');
  await stage.clock.pass(3000);
  for (const _ of ['seats', 'drawing']) {
    await press('Vote');
    await live.othersVote(0, 1);
    await press('Show');
  }
  await press('Next: your slides');
  await wall.getByRole('main').getByText(SLIDES).waitFor();
  await live.heading(phone, 'Look up');
  for (const [name, screen] of Object.entries({ page, wall, phone }))
    await photograph(screen, `slides-${name}`);
  for (const screen of [wall, phone]) await expectAccessible(screen);
  await press('Next: your question');
  await live.othersVote(0);
  await press('Show the answer');
  await wall.getByText('The answer is Two').first().waitFor();
  for (const [name, screen] of Object.entries({ wall, phone })) {
    await expectNow(screen.locator('body').innerText()).not.toMatch(/Round \d|Painting together/);
    await photograph(screen, `question-${name}`);
  }
  await press('Finish for today');
  await wall.getByText('7 of 7 got this wrong').waitFor();
  await wall.getByText('Gave up availability').first().waitFor();
  await photograph(wall, 'ending');
  await expectAccessible(wall);

  await page.getByRole('dialog').getByRole('link').last().click();
  await page.getByRole('button', { name: 'Send to absent students' }).click();
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the file' }).click();
  const html = readFileSync(await (await downloading).path(), 'utf8');
  const reader = await stage.newPage({ viewport: { width: 390, height: 664 } });
  await reader.setContent(html);
  await reader.getByRole('heading', { name: PLAN.title, level: 1 }).waitFor();
  await reader.getByText(`slides, not in this file: ${SLIDES}`).waitFor();
  await photograph(reader, 'file');
  const answer = reader.locator('section').getByText('After the heal').first();
  await expectNow(answer.isVisible()).toBe(false);
  await reader.getByRole('radio').first().check();
  await answer.waitFor();

  await page.goto(`${opened.origin}/plan/class?code=${code}`);
  await page.getByRole('button', { name: 'Save as my own plan, with these minutes' }).waitFor();
  await photograph(page, 'minutes');
  await page.goto(opened.origin);
  await page.getByRole('link', { name: 'One lecture' }).waitFor();
  await photograph(page, 'start');
});
