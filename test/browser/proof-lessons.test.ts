import { expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { couldOneCopy as words } from '#shared/lessons/english/36-could-one-copy.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { firstSentence } from '../support/lesson-text.ts';
import { IS_FULL_SWEEP } from '../support/sweep.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const stage = new SteppedStage();
async function openHomework(id: string) {
  const page = await stage.newPage({
    ...PHONE,
    viewport: { width: 320, height: 568 },
    hasTouch: true,
  });
  const lesson = BUILT_IN.find((file) => file.id === id);
  await page.goto(`http://127.0.0.1:${stage.server.port}/solo.html?homework${fileFragment(lesson)}`);
  const player = new HomeworkPage(page);
  const playTo = (text: string) => player.playUntil(() => player.slide.getByText(text).first().isVisible());
  const choose = async (name: string) => {
    await page.getByRole('button', { name }).click();
    await page.getByRole('button', { name, pressed: true }).waitFor();
  };
  return { page, player, playTo, choose };
}

test('moments are placed by touch, mouse and keyboard, and count as homework', async () => {
  const { page, player, playTo, choose } = await openHomework('36-could-one-copy');
  const slider = (name: string) => page.getByRole('slider', { name, disabled: false });
  const write = page.locator('.row', { has: slider('Ada writes blue') });

  await playTo('Drag the dots');
  // A forced action does not wait until a new exercise takes taps.
  await write.click({ trial: true });
  await write.locator('[data-mark]').tap({ force: true });
  await choose('Yes, like this');
  await expectAccessible(page);

  await playTo(firstSentence(words.slides.stale.caption));
  await slider('Cleo reads orange').press('End');
  const before = await slider('Ada writes blue').inputValue();
  await write.click({ trial: true });
  await write.locator('.dot').hover({ force: true });
  await page.mouse.down();
  await page.mouse.move(319, 10, { steps: 4 });
  await page.mouse.up();
  await expect.poll(() => slider('Ada writes blue').inputValue()).not.toBe(before);
  await choose('Impossible');
  await playTo('copy holds blue');
  await player.finish();
  // The first choice is wrong in the prediction.
  await page.getByText('Finished: 2 of 3 right').waitFor();
});

test('one answer is played in both worlds', async () => {
  const { page, player, playTo, choose } = await openHomework('37-nobody-has-both');
  await playTo('Everything that has reached n2');
  await choose('Answer blue');
  const ownChoice = player.slide.filter({ hasText: 'You chose: Answer blue' });
  await player.playUntil(() => ownChoice.getByText('Correct', { exact: true }).isVisible());
  await expectNow(page.getByRole('region', { name: 'World 1' }).innerText()).toContain('Not consistent');
  await expectNow(page.getByRole('region', { name: 'World 2' }).innerText()).toContain('Correct');
  await expectAccessible(page);
  // test/solo/every-lesson.integration.test.ts finishes this lesson without a page.
  if (!IS_FULL_SWEEP) return;
  await player.finish();
  await page.getByText('Finished: 1 of 2 right').waitFor();
});
