import { test } from 'vitest';
import { pressPayAgain as words } from '#shared/lessons/english/13-press-pay-again.ts';
import { expectAccessible } from '../support/axe.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { firstSentence } from '../support/lesson-text.ts';
import { IS_FULL_SWEEP } from '../support/sweep.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const stage = new SteppedStage();
const { options } = words.slides.policy;

test('homework plays the chosen branch, and keeps it through a reload', async () => {
  const page = await stage.newPage({ ...PHONE, reducedMotion: 'reduce' });
  await page.goto(`http://127.0.0.1:${stage.server.port}/solo.html#homework&lesson=13-press-pay-again`);
  const player = new HomeworkPage(page);
  const option = page.getByRole('button', { name: options['give-up'] });
  await player.playUntil(() => option.isVisible());
  await option.click();
  await page.getByRole('button', { name: 'See what happens' }).click();
  const outcome = player.slide.getByText(firstSentence(words.slides['give-up'].outcome));
  await outcome.waitFor();
  await expectAccessible(page);

  await page.reload();
  await outcome.waitFor();
  await page.getByRole('button', { name: options.persist }).click();
  await player.slide.getByText(firstSentence(words.slides.persist.outcome)).waitFor();
  // test/upgrade/stored-homework.integration.test.ts finishes this lesson without a page.
  if (!IS_FULL_SWEEP) return;
  await player.finish();
  await page.getByText('Finished: 0 of 2 right').waitFor();
});
