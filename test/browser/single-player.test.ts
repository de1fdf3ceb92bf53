import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { boxOffice } from '#shared/lessons/english/31-box-office.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { operate, PHONE, Stage } from '../support/browser.ts';
import { firstSentence } from '../support/lesson-text.ts';
import { EXAMPLE } from '../teaching/example.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const stage = new Stage();
async function open(address: string): Promise<Page> {
  const page = await stage.newPage({ ...PHONE, viewport: { width: 390, height: 664 } });
  await page.goto(`http://127.0.0.1:${stage.server.port}${address}`);
  return page;
}

test('a newcomer plays Box office on a phone, and learns of the partition only after selling', async () => {
  const page = await open('/lessons');
  await page.getByRole('link', { name: /^Box office.*: Play alone/ }).click();
  const player = new HomeworkPage(page);
  await player.slide.getByText('Bots play the other 4 nodes.').waitFor();
  await page.evaluate(() => {
    const count = () => sessionStorage.setItem('taps', String(Number(sessionStorage.getItem('taps')) + 1));
    addEventListener('click', count, true);
  });

  await player.playUntilTask(firstSentence(boxOffice.slides['round-1'].caption));
  await player.task.getByText('n3, n4, and n5 don’t answer.').waitFor();
  await player.slide.getByText('No answer from n3, n4, n5.').waitFor();
  await expectNow(player.slide.innerHTML()).not.toMatch(/partition/i);
  await expectAccessible(page);

  await player.playUntil(() =>
    player.slide.getByText('You sold 2A after hearing from 2 of 5 nodes.').isVisible(),
  );
  await player.slide.getByText('partition', { exact: true }).waitFor();
  await expectAccessible(page);

  await player.playUntil(async () => {
    const { text, hidden } = await player.slide.evaluate((main: HTMLElement) => ({
      text: main.innerText,
      hidden: main.scrollHeight - main.clientHeight,
    }));
    expect(text).not.toMatch(/student|\bclass\b|phone|\bwall\b/i);
    expect(hidden, text).toBeLessThanOrEqual(1);
    return text.includes('More lessons');
  });
  await player.slide.getByText('You answered 0 of 2 questions right.').waitFor();
  await expectNow(page.evaluate(() => Number(sessionStorage.getItem('taps')))).toBeLessThanOrEqual(45);
});

test('a goal is reached with requests from two nodes', async () => {
  const { choices: _, expected: __, ...bare } = EXAMPLE;
  const goal = { all: ['n1', 'n3'].map((at) => ({ ops: { kind: 'read', at }, count: 1 })) };
  const lesson = { ...bare, words: { ...EXAMPLE.words, choices: [] }, goal };
  const page = await open(`/solo.html?homework${fileFragment(lesson)}`);
  const player = new HomeworkPage(page);
  await player.playUntil(() => page.getByRole('button', { name: 'Show the result' }).isVisible());
  await page.getByText('Not reached yet').waitFor();
  for (const node of ['n1', 'n3']) {
    await page.getByRole('group', { name: 'Send from' }).getByRole('button', { name: node }).click();
    await page.getByText(`You are ${node}`).waitFor();
    await operate(page, 'Read');
  }
  await page.getByText('Reached', { exact: true }).waitFor();
  await expectAccessible(page);
  await player.playUntil(() => page.getByRole('heading', { name: 'Goal reached.' }).isVisible());
  await player.finish();
  await page.getByText('Finished: 1 of 1 right').waitFor();
});

test('Confirm waits while an answer is half changed, and then plays what is shown', async () => {
  const page = await open('/solo.html#homework&lesson=34-quorums-by-hand');
  const player = new HomeworkPage(page);
  async function tap(...names: RegExp[]) {
    for (const name of names) await page.getByRole('button', { name }).click();
  }
  await player.playUntil(() => page.getByText('Write blue to these copies').isVisible());
  await tap(/^n1/, /^2$/, /^Confirm/);
  await player.playUntil(() => page.getByText('A bot chose').isVisible());
  await tap(/^n1/, /^n3/, /^n1/);
  await page.getByRole('button', { name: 'Answer above first', disabled: true }).press('Enter');
  await tap(/^n5/, /^Confirm/);
  await page.getByText('Read (R = 2): n3, n5').first().waitFor();
});
