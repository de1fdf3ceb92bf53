import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { nodeOf, PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;

/** Votes and coordinates by the rule, and presses `inDoubt` when the coordinator is silent. */
async function decideIfAsked(phone: Page, inDoubt: string): Promise<void> {
  const card = phone.getByRole('main', { name: 'Your decision' });
  // Without a time limit, a card with enabled buttons stays until one of them is pressed.
  if ((await card.getByRole('button', { disabled: false }).count()) === 0) return;
  const text = await card.innerText();
  const outcome = text.includes('voted no') ? 'Abort' : 'Commit';
  const name = text.includes('Vote yes') ? 'Vote yes' : text.includes(inDoubt) ? inDoubt : outcome;
  await card.getByRole('button', { name, exact: true }).click();
}

test('two students play two-phase commit to the summary, and one guesses wrong', async () => {
  const room = await stage.open({ lesson: '32-commit-by-hand' });
  onTestFinished(() => room.close());
  const consolePage = await room.page(room.room.consoleUrl, LAPTOP);
  const wall = await room.page(room.room.screenUrl, { ...LAPTOP, viewport: { width: 1280, height: 720 } });
  const zoe = await room.student('Zoe', { ...PHONE, viewport: { width: 320, height: 568 } });
  const yan = await room.student('Yan');
  await expect.poll(() => Promise.all([zoe, yan].map(nodeOf))).toEqual(['n1', 'n2']);
  await consolePage.getByLabel('Time per decision').selectOption('No limit');

  const nextButton = consolePage.getByRole('group', { name: 'Lesson controls' }).getByRole('button').last();
  let slide = 0;

  /** Presses Next, and has the students decide until the slide is over. */
  async function next(label: string): Promise<void> {
    await nextButton.filter({ hasText: label }).and(consolePage.locator('[aria-disabled=false]')).click();
    await wall.locator(`[data-slide="${++slide}"]`).waitFor();
    await stage.until(`the end of slide ${slide}`, async () => {
      if ((await wall.locator('[data-playing=true]').count()) === 0) return true;
      await decideIfAsked(zoe, 'Guess: commit');
      await decideIfAsked(yan, 'Keep waiting');
      return false;
    });
  }

  async function vote(choice: string): Promise<void> {
    for (const phone of [zoe, yan]) await phone.getByRole('button', { name: choice }).click();
    await consolePage.getByText('2 of 2 answered').first().waitFor();
  }

  await next('Start the lesson');
  await next('start the round');
  await next('show what happened');
  await wall.getByText('No damage').waitFor();
  await next('see it as the node did');
  await next('ask the question');
  await vote('Keep waiting');
  await next('Close the vote');
  await next('show what happened');
  await next('see it as the node did');
  await wall.getByText('n3 kept waiting without hearing from the coordinator.').waitFor();
  await next('Next step');

  await next('start the round');
  await next('show what happened');
  await wall.getByText('250 appeared from nowhere. n1 guessed commit').waitFor();
  await zoe.getByText('Result: 250 appeared from nowhere.').waitFor();
  await next('see it as the node did');
  await wall.getByRole('heading', { name: 'What n1 saw' }).waitFor();
  await next('Next step');
  await wall.getByText('Total 750, should be 500').waitFor();

  await next('Next step');
  await wall.getByText('Boris pays, and Cleo gets nothing.').waitFor();
  await next('compare the runs');
  await next('show the answer');
  await next('ask the question');
  await vote('Abort at once');
  await next('Close the vote');
  await next('summary');
  await wall.getByText('Right on a new case').waitFor();
  expect(room.errors).toEqual([]);
});
