import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { t as boardText } from '#client/src/features/boards/shop/messages.ts';
import { t as phoneText } from '#client/src/pages/student/shop/messages.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectFewControls } from '../support/dashboard.ts';
import { firstSentence } from '../support/lesson-text.ts';
import { openShop } from './shop-class.ts';

const stage = new SteppedStage();
/** Longer than an errand waits for its answer, and than a message waits for its retransmission. */
const TIMEOUT_MS = 10_000;

const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name }).waitFor();

test('the large button leads a class from its design to a changed cost, and a student saves it all', async () => {
  const { phone, console, wall, press, othersDesign, othersShop } = await openShop(stage, 12);
  const errand = (feature: string) => phone.locator(`[data-errand=${feature}]`);

  await press(console, 'Design the shop');
  for (const name of [/old price/, /appear late/, /cannot reserve/, /cannot pay/]) await press(phone, name);
  await phone.getByText(firstSentence(phoneText('design.sent'))).waitFor();
  await othersDesign(() => ({ price: 'ap', review: 'ap', stock: 'ap', card: 'ap' }));
  await wall.getByText('12 designs are in.').waitFor();
  await expectFewControls(console);
  await press(console, 'Overrule the design');
  await console.getByRole('combobox', { name: 'Stock' }).selectOption('cp');
  await wall.getByText('Teacher’s choice', { exact: true }).waitFor();
  await press(console, 'Done');
  await press(console, 'All controls');
  await console.getByRole('tab', { name: 'Time' }).click();
  await console.getByLabel('Skip animations on the wall').click();
  await wall.locator('html[data-still]').waitFor();
  await press(console, 'All controls');

  await press(console, 'Open the shop');
  await press(phone, 'Check the price');
  await errand('price').getByText('The lamp costs €20.').waitFor();
  await press(console, 'Cut the network');
  await wall.getByRole('region', { name: 'B', exact: true }).getByText('€15').waitFor();
  await errand('price').getByRole('button', { name: 'Check the price' }).waitFor();
  for (const name of ['Check the price', '4 stars', 'Buy songs for 2 coins', 'Console'])
    await stage.clock.request(() => press(phone, name));
  await stage.clock.pass(TIMEOUT_MS);
  await errand('stock')
    .getByText(/Refused\.|Unanswered\./)
    .waitFor();
  await phone.reload();
  await errand('card').getByText('Paid. 1 coin left.').waitFor();
  await phone
    .getByRole('region', { name: 'Your node at work' })
    .getByText(/^\d of 12 answers?\./)
    .waitFor();
  await othersShop();
  await stage.clock.pass(TIMEOUT_MS);
  await heading(wall, 'The shop cannot serve every customer in A.');
  await heading(phone, 'Your node gets no quorum');
  await phone.getByText('CP errands are not served. AP errands work.').waitFor();
  await expectAccessible(phone);

  await stage.clock.request(() => press(console, 'Heal the network'));
  await stage.clock.pass(TIMEOUT_MS);
  await press(console, 'Reveal');
  await heading(wall, /Gift cards paid \d+ coins that they did not hold/);
  await heading(phone, /You.* and n\d+ spent \d coins. The card had 3./);
  await phone.getByText('It was already €15.').waitFor();

  await press(console, 'Compare CP and AP');
  await heading(wall, boardText('best.mixed'));
  await heading(phone, /No design beats yours/);
  await expectAccessible(wall);
  await expectFewControls(console);
  await press(console, 'Change one cost');
  await wall.getByText('Now cheaper: AP for Stock.', { exact: true }).waitFor();
  await phone.getByText(/Now cheaper: AP for Stock. Your shop would have lost/).waitFor();

  await press(console, 'Edit the costs');
  await console.getByLabel('Late review').fill('3');
  await console.keyboard.press('Tab');
  await wall.getByText('Now cheaper: CP for Reviews. AP for Stock.', { exact: true }).waitFor();

  await press(phone, 'My class');
  const download = phone.waitForEvent('download');
  await press(phone, 'Save my class');
  const html = await readFile(await (await download).path(), 'utf8');
  for (const text of ['Your design: CP for Stock, Gift cards.', 'It was already €15.', 'Now €3 each, not €0'])
    expect(html).toContain(text);
});
