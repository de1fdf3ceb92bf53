import { beforeEach, expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { teach } from '../support/browser-teacher.ts';
import { latestOperation, operate, PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';

const stage = new SteppedStage();
beforeEach(() => stage.keepNarration());

test('a small phone on bad Wi-Fi goes through a lesson one thing at a time', async () => {
  const room = await stage.open({ lesson: '05-both-said-yes' });
  const phone = await room.student('Ada', { ...PHONE, viewport: { width: 320, height: 568 } });
  const teacher = await teach(stage, room);
  const { view, cue } = teacher;
  const button = (name: string | RegExp) => phone.getByRole('button', { name });
  const card = phone.getByRole('region', { name: 'Your turn' }).getByRole('button');

  let cards = 0;
  async function playUntil(kind: string) {
    for (;;) {
      await teacher.nextUntil(() => teacher.isWaiting() || view().slide.content.kind === kind);
      if (!teacher.isWaiting()) return;
      await card.waitFor();
      if (cards === 0) await expectAccessible(phone);
      await button('Inside your node').click();
      await phone.evaluate(() => scrollTo(0, 400));
      const box = await card.boundingBox();
      expect(box.y).toBeGreaterThan(0);
      expect(box.y + box.height).toBeLessThanOrEqual(568);
      await expectNow(phone.getByRole('region', { name: 'Run an operation' }).count()).toBe(0);
      await card.click();
      await phone
        .getByRole('region', { name: 'What your node knows' })
        .getByText(/^Request at your node: .*, (OK|got)/)
        .waitFor();
      await phone.locator('main h2:focus').waitFor();
      if (cards === 0) await expectAccessible(phone);
      cards++;
    }
  }

  await phone.getByRole('heading', { name: 'You’re in.' }).waitFor();
  await expectAccessible(phone);
  await playUntil('question');

  await button(/^4 /).waitFor();
  await phone.context().setOffline(true);
  await phone.getByText('Connection lost').first().waitFor();
  await button(/^4 /).click();
  await phone.getByText('will be sent when you reconnect').waitFor();
  await expectAccessible(phone);
  await phone.context().setOffline(false);
  await phone.getByText('Your answer is in.').waitFor();

  await cue({ kind: 'ask', question: { text: 'Ready?', choices: [{ text: 'Yes' }, { text: 'No' }] } });
  await stage.clock.request(() => button('1 Yes').click());
  await cue({ kind: 'dismiss' });
  await phone.getByRole('button', { name: /^4 /, pressed: true }).waitFor();

  await playUntil('result');
  expect(cards).toBeGreaterThan(0);
  await phone.reload();
  await phone.getByRole('heading', { name: 'You called it.' }).waitFor();
  await expect
    .poll(() => phone.getByTestId('live-narration').textContent())
    .toMatch(/You called it\. Answer: /);
  await expectAccessible(phone);
  await button('Predictions: 1/1').click();
  await phone.getByRole('dialog').getByText('1 of 1 right').waitFor();
  await expectAccessible(phone);
  await button('Close').click();
  await button('Free play').click();
  await operate(phone, 'Write', 'gold');
  await latestOperation(phone, /gold.*OK/s);
});

test('a small phone draws a prediction’s timeline from left to right, with an unconfirmed write left open', async () => {
  const room = await stage.open({ lesson: '36-could-one-copy' });
  const phone = await room.student('Mia', { ...PHONE, viewport: { width: 320, height: 568 } });
  const teacher = await teach(stage, room);
  await teacher.nextUntil(() => teacher.view().slide.section === 'predict');
  const edges = () =>
    phone.locator('[data-mark=open]').evaluate((bar) => {
      const { borderTopColor, borderRightWidth } = getComputedStyle(bar);
      const page = getComputedStyle(document.querySelector('main')).backgroundColor;
      return { isOutlined: borderTopColor !== page, borderRightWidth };
    });
  await expect.poll(edges).toEqual({ isOutlined: true, borderRightWidth: '0px' });
  const waiting = await phone.locator('[data-mark=open]').boundingBox();
  const planned = await phone.locator('[data-mark=planned]').boundingBox();
  expect(waiting.x + waiting.width).toBeGreaterThan(planned.x + planned.width);
});
