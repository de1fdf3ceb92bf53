import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { BrowserClass } from '../support/browser.ts';
import { flakyNetwork } from '../support/flaky-network.ts';

const stage = new SteppedStage({ SLOW_AFTER_MS: '2000' });

const SLOW = 'Your real connection is slow. This is not part of the exercise.';

test('a phone and a console that lose their packets say so, and the result names the strokes that never arrived', async () => {
  const opened = await stage.open({ system: 'last-write-wins', workload: 'canvas', nodes: 5 });
  const wifi = await flakyNetwork(opened.origin);
  const behindWifi = new BrowserClass(stage.browser, wifi.url, opened.room);
  const phone = await behindWifi.student('Ada');
  const dashboard = await behindWifi.console();
  const teacher = await teach(stage, opened);
  const move = (move: string) =>
    teacher.cue({ kind: 'canvas', move, picture: teacher.line.all('canvas').at(-1).canvas.picture.number });
  for (const step of ['remove-bots', 'clear', 'predict']) await move(step);
  await teacher.command({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  const free = phone.getByRole('button', { name: /free to paint/ });
  await free.first().waitFor();
  await dashboard.getByRole('button', { name: 'Heal the network' }).first().waitFor();
  const place = await phone.locator('main').boundingBox();

  wifi.swallow();
  for (let stroke = 0; stroke < 3; stroke++) await free.first().click();
  for (const page of [phone, dashboard]) await page.locator('.banner').getByText(SLOW).waitFor();
  await expectNow(phone.locator('main').boundingBox()).toEqual(place);
  await dashboard.close();

  await teacher.command({ kind: 'heal', between: null });
  await stage.clock.pass(4000);
  await move('reveal');
  wifi.cut();
  wifi.mend();
  await phone.getByRole('heading', { name: 'Your requests did not arrive in time' }).waitFor();
  const named = /3 requests did not reach the server in time: row \d+ column \d+, .*not the exercise/s;
  await expect.poll(() => phone.getByRole('note').innerText()).toMatch(named);
  await phone.getByText('Why?').waitFor({ state: 'hidden' });
  await phone.locator('.banner.slow').waitFor({ state: 'hidden' });
  await expectAccessible(phone);
  await phone.reload();
  await expect.poll(() => phone.getByRole('note').innerText()).toMatch(named);
});
