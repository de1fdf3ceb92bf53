import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { teach } from '../support/browser-teacher.ts';
import { PHONE } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();

const PORTRAIT = { width: 390, height: 664 };

async function openClass() {
  stage.keepTapGuard();
  const opened = await stage.open({ system: 'last-write-wins', workload: 'canvas', nodes: 5 });
  const phone = await opened.student('Ada', { ...PHONE, viewport: PORTRAIT, hasTouch: true });
  const teacher = await teach(stage, opened);
  const move = (move: string) =>
    teacher.cue({ kind: 'canvas', move, picture: teacher.line.all('canvas').at(-1).canvas.picture.number });
  return { phone, command: teacher.command, move };
}

/** Sideways, everything is in view at once. With a font twice as large, nothing is wider than the screen. */
async function expectToFit(phone: Page): Promise<void> {
  const pageSize = () =>
    phone.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]);
  await phone.setViewportSize({ width: 844, height: 340 });
  await expect.poll(pageSize, { timeout: 5000 }).toEqual([844, 340]);
  const browser = await phone.context().newCDPSession(phone);
  await browser.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  await phone.setViewportSize({ width: 360, height: 640 });
  await expect.poll(async () => (await pageSize())[0], { timeout: 5000 }).toBe(360);
  await browser.send('Page.setFontSizes', { fontSizes: { standard: 16 } });
  await phone.setViewportSize(PORTRAIT);
}

test('a round fits a phone that is sideways or has large text, and nothing moves or appears under a finger', async () => {
  const { phone, command, move } = await openClass();
  await move('remove-bots');
  await move('clear');
  const free = phone.getByRole('button', { name: /free to paint/ });
  await free.first().hover();
  await phone.mouse.down();
  await free.last().hover();
  await phone.mouse.up();
  const label = phone.getByTestId('cell-label');
  await label.getByText('Don’t drag').waitFor();

  // What a finger would hit in the very frame in which the choices appear.
  await phone.evaluate(() => {
    new MutationObserver((_, observer) => {
      const box = document.querySelector('ol button')?.getBoundingClientRect();
      if (box === undefined) return;
      const target = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
      document.body.dataset['hitsChoice'] = String(target.closest('button') !== null);
      observer.disconnect();
    }).observe(document.body, { childList: true, subtree: true });
  });
  await move('predict');
  await phone.locator('ol button').nth(2).tap();
  await phone.getByText('Your answer is in.').waitFor();
  await expectNow(phone.locator('body').getAttribute('data-hits-choice')).toBe('false');
  await expectToFit(phone);

  await command({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  await free.first().waitFor();
  const picture = phone.getByRole('grid', { name: /copy of the picture/ });
  const place = await picture.boundingBox();
  await free.first().tap();
  await label.getByText('Yours').waitFor();
  await move('hide');
  await phone.getByText('Your teacher has hidden the picture').waitFor();
  await expectNow(picture.boundingBox()).toEqual(place);
  await move('show');
  await expectAccessible(phone);
  await expectToFit(phone);

  await command({ kind: 'heal', between: null });
  await stage.clock.pass(4000);
  await move('reveal');
  await phone.getByRole('heading', { name: 'You kept it.' }).waitFor();
  await expectToFit(phone);

  const before = await phone.locator('main').boundingBox();
  await phone.context().setOffline(true);
  await phone.locator('.banner.lost').waitFor();
  await expectNow(phone.locator('main').boundingBox()).toEqual(before);
});
