import { test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { PHONE, Stage } from '../support/browser.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const stage = new Stage();

test('homework plays the chosen branch, keeps it through a reload, and does not grade the choice', async () => {
  const page = await stage.newPage({ ...PHONE, reducedMotion: 'reduce' });
  await page.goto(`http://127.0.0.1:${stage.server.port}/solo.html#homework&lesson=13-press-pay-again`);
  const player = new HomeworkPage(page);
  const option = page.getByRole('button', { name: 'Never retry' });
  await player.playUntil(() => option.isVisible());
  await option.click();
  await page.getByRole('button', { name: 'See what happens' }).click();
  const outcome = player.slide.getByText('The second order is never paid.');
  await outcome.waitFor();
  await expectAccessible(page);

  await page.reload();
  await outcome.waitFor();
  await page.getByRole('button', { name: 'Retry until confirmed' }).click();
  await player.playUntil(() => player.slide.getByText('Confirmed at last').isVisible());
  await player.finish();
  await page.getByText('Finished: 0 of 2 right').waitFor();
});
