import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { expectAccessible } from '../support/axe.ts';
import { PHONE } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';

const stage = new SteppedStage();

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

test('a prediction outlasts a poll and a stray tap, and the meeting ends on every screen', async () => {
  const opened = await stage.open(setupForm(setupOf('quorum-loss'), 0));
  const phone = await opened.student('Ada', { ...PHONE, viewport: { width: 390, height: 664 } });
  const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
  const [page, wall] = [await opened.page(opened.room.consoleUrl, laptop), await opened.wall()];
  const press = (name: string) => stage.clock.request(() => button(page, name).click());
  const choice = button(phone, /Somebody waits or is not served/);

  await press('Start painting');
  await press('Next: predict');
  await choice.waitFor();
  await button(page, 'Menu').click();
  await button(page, 'Ask your own question').click();
  await page.getByRole('textbox', { name: 'Question' }).fill('Too fast?');
  await page.getByLabel('Answer 1').fill('Slow down');
  await page.getByLabel('Answer 2').fill('Go on');
  await press('Ask everybody');
  await stage.clock.request(() => button(phone, /Slow down/).click());
  await wall.getByText('Too fast?').waitFor();
  await page.getByText('The round stays at its step').waitFor();
  await expectAccessible(page);
  await press('Show the poll’s answers');
  await press('Back to the round');
  await choice.waitFor();

  await page.locator('[data-small-map]').getByRole('button', { name: 'Group B: up' }).click();
  await page.getByRole('dialog').getByText('Nobody has answered yet.').waitFor();
  await expectAccessible(page);
  await button(page, 'Keep voting').click();
  await stage.clock.request(() => choice.click());
  await expect.poll(() => wall.locator('body').innerText()).toContain('1 of 1');

  const teacher = await teach(stage, opened);
  await page.close();
  await teacher.cue({ kind: 'saved-notice', shown: true });
  const finished = phone.getByRole('dialog', { name: 'That’s all for today' });
  await finished.getByRole('button', { name: 'Save my class' }).waitFor();
  teacher.line.close();
  await stage.clock.pass(60_000);
  await wall.getByText('The class is saved.').waitFor();
  await expectNow(wall.getByText('The class is still running').count()).toBe(0);
});
