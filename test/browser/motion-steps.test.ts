import { test } from 'vitest';
import { pressNextUntil } from '../support/browser-next.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { sweepRow } from '../support/sweep.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference' } as const;

const PICTURES = [
  ['a cluster', '01-who-may-write'],
  ['a sequence chart', '13-press-pay-again'],
];

test.each(sweepRow(PICTURES, 0))(
  'the teacher steps through %s, and the wall follows',
  async (_picture, lesson) => {
    const opened = await stage.open({ lesson });
    const page = await opened.page(opened.room.consoleUrl, LAPTOP);
    const wall = await opened.page(`/screen/${opened.room.code}`, LAPTOP);
    const question = /ask the question/;
    await pressNextUntil(page, question);
    const outcomes = [wall, page].map((screen) =>
      screen.locator('[data-moving]').getByText('OK', { exact: true }).filter({ visible: true }),
    );
    for (const outcome of outcomes) await outcome.waitFor();

    await page.getByRole('button', { name: question }).click({ trial: true });
    await page.keyboard.press('s');
    for (const outcome of outcomes) await outcome.waitFor({ state: 'detached' });
    // Back from the first step is the last.
    await page.getByRole('button', { name: question }).click({ trial: true });
    await page.keyboard.press('a');
    for (const outcome of outcomes) await outcome.waitFor();
    await page.getByRole('button', { name: question }).waitFor();
  },
);
