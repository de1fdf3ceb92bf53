import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { nextButton } from '../support/browser-next.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { fromMenu } from '../support/dashboard.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;

test('a clicker moves the lesson whatever has the focus', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 2 });
  const consolePage = await opened.page('/', LAPTOP);
  const button = (name: string) => consolePage.getByRole('button', { name, exact: true });
  await consolePage
    .getByRole('button', { name: /Box office/ })
    .first()
    .click();
  await button('Start the lesson').waitFor();
  const wallUrl = consolePage.url().replace('/console/', '/screen/');
  const wall = await consolePage.context().newPage();
  await wall.goto(wallUrl);

  const showsSlide = (index: number) => wall.locator(`main[data-slide="${index}"]`).waitFor();
  const isReady = () => expect.poll(() => nextButton(consolePage).isEnabled()).toBe(true);
  async function press(page: Page, key: string, slide: number): Promise<void> {
    await isReady();
    await page.keyboard.press(key);
    await showsSlide(slide);
  }
  await showsSlide(0);

  const limit = consolePage.getByLabel('Time per decision');
  const seconds = await limit.inputValue();
  await limit.dispatchEvent('pointerdown');
  await limit.focus();
  await press(consolePage, 'PageDown', 1);
  await expectNow(limit.inputValue()).toBe(seconds);

  await isReady();
  await button('Back').click();
  await showsSlide(0);
  await press(consolePage, 'Space', 1);

  await button('Menu').click();
  await press(consolePage, 'PageUp', 0);
  await consolePage.getByRole('dialog').waitFor({ state: 'hidden' });

  await press(wall, 'PageDown', 1);

  await fromMenu(consolePage, 'Present on this screen');
  await consolePage.keyboard.press('F5');
  await consolePage.waitForFunction(() => document.fullscreenElement !== null);

  await consolePage.close();
  await wall.keyboard.press('PageDown');
  await wall.getByText('To use the clicker').waitFor();
});
