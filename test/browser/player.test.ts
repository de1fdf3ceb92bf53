import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { t as changeText } from '#client/src/features/change-past/messages.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { PHONE, Stage } from '../support/browser.ts';
import { firstSentence } from '../support/lesson-text.ts';

const stage = new Stage();
const ROUND = 'Round 2: Split brain';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const spoken = (page: Page) => page.getByTestId('live-narration').allInnerTexts();
const headline = (page: Page) => page.getByRole('main').getByRole('heading').first();

async function open(path: string, options = { viewport: { width: 1280, height: 720 } }): Promise<Page> {
  const page = await stage.newPage(options);
  await page.goto(`http://127.0.0.1:${stage.server.port}${path}`);
  return page;
}

test('on a phone, a visitor finds out why a stroke was lost, heals earlier, and shares the result', async () => {
  const page = await open('/replay/sample', PHONE);
  await page.getByRole('combobox', { name: 'Chapters' }).selectOption({ label: ROUND });
  for (const step of ['cut', 'result']) {
    await page.keyboard.press('PageDown');
    await page.locator(`main[data-step=${step}]`).waitFor();
  }
  const lost = parseInt(await page.getByRole('heading', { name: /confirmed, then lost/ }).innerText());
  await expectAccessible(page);

  await button(page, 'Slow motion').click();
  await page.locator('main[data-step=slow-motion]').getByRole('button', { name: 'Next' }).click();
  await button(page, 'Back to the class').click();

  await button(page, 'Change the past').click();
  await button(page, 'Heal now').dblclick();
  const outcome = page.getByRole('heading', { name: /^Healing \d+ s earlier loses/ });
  const result = await outcome.innerText();
  const [, now, before] = /loses (\d+) strokes? instead of (\d+)/.exec(result).map(Number);
  expect([now < before, before]).toEqual([true, lost]);
  await expectAccessible(page);

  await page.waitForURL(/change=/);
  await page.reload();
  await expectNow(outcome.innerText()).toBe(result);
  await button(page, 'Undo').click();
  await page.waitForURL((url) => !url.searchParams.has('change'));

  await page.goto(`${page.url()}&change=nonsense`);
  await page.getByText(firstSentence(changeText('problem.malformed'))).waitFor();
});

test('on a phone, a group’s status is not cut short, and Heal now covers no node', async () => {
  const page = await open('/replay/sample', PHONE);
  await page.getByRole('combobox', { name: 'Chapters' }).selectOption('Ask your own copy, or a majority?');
  await page.locator('main[data-step=predict]').waitFor();
  // The chapter opens on its prediction, and its cut is a moment only once the recording has arrived.
  await button(page, 'Play').click();
  await button(page, 'Heal now').waitFor();
  await button(page, 'Pause').click();
  const status = page.locator('[data-service]', { hasText: 'Answers all reads' });
  await expect.poll(() => status.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
  const coveredNodes = () =>
    button(page, 'Heal now').evaluate((heal) => {
      const { left, right } = heal.firstElementChild.getBoundingClientRect();
      const nodes = [...document.querySelectorAll('[data-node]')].map((node) => node.getBoundingClientRect());
      return nodes.length === 0
        ? null
        : nodes.filter((node) => node.right > left && node.left < right).length;
    });
  await expect.poll(coveredNodes).toBe(0);
});

test('the start page’s sample plays at once, and a slow motion jumps to any step', async () => {
  const page = await open('/', { viewport: { width: 1280, height: 720 }, reducedMotion: 'no-preference' });
  await page.getByRole('link', { name: 'Watch a sample class' }).click();
  await button(page, 'Pause').click();
  await button(page, 'Split brain').click();
  await page.getByRole('heading', { name: 'The system’s rule' }).waitFor();
  await button(page, 'Slow motion').click();
  await button(page, 'The result').click();
  await expect.poll(() => page.getByRole('main').innerText()).toMatch(/later timestamp: [\d:.]+ against/);
});

test('with three groups, no count is cut short', async () => {
  // This leaves the picture the shape of a projector.
  const page = await open('/replay/sample', { viewport: { width: 1280, height: 920 } });
  await button(page, 'Regions 3').click();
  await page.locator('[data-total=twice]').first().waitFor();
  const clipped = () =>
    page
      .locator('[data-total]')
      .evaluateAll((counts) =>
        counts
          .filter(
            (count) =>
              count.getBoundingClientRect().bottom >
              count.closest('[data-totals]').getBoundingClientRect().bottom + 1,
          )
          .map((count) => count.textContent),
      );
  await expect.poll(clipped).toEqual([]);
});

test('every chapter of the sample plays its recording, and the address follows', async () => {
  const page = await open('/replay/sample');
  const chapters = page.getByRole('navigation', { name: 'Chapters' }).getByRole('button');
  await chapters.first().waitFor();
  const played = [];
  for (const chapter of await chapters.all()) {
    await chapter.click();
    if (await button(page, 'Inspect').isDisabled()) continue;
    await button(page, 'Inspect').click();
    await page.getByRole('button', { name: '+0.1 s' }).click();
    await button(page, 'Inspect').click();
    const from = await page.locator('main[data-step=run][data-at]').getAttribute('data-at');
    await page.waitForURL(`**?at=${from}`);
    await button(page, 'Play').click();
    await page.locator(`main[data-at="${from}"]`).waitFor({ state: 'detached' });
    await button(page, 'Pause').click();
    played.push(await chapter.getAttribute('title'));
  }
  expect(played).toContain(ROUND);
  expect(played.length).toBeGreaterThan(2);
});

test('Back closes one screen at a time, a link opens them all, and no key discards a changed past', async () => {
  stage.keepNarration();
  const page = await open('/recordings');
  await page.getByRole('link', { name: 'Watch: Sample class' }).click();
  await button(page, 'Split brain').click();
  await button(page, 'Change the past').click();
  await page.waitForURL(/sample-2-1\?at=\d+$/);
  const start = page.url();

  await button(page, 'Heal now').press('Enter');
  const comparison = page.getByRole('heading', { name: /^Healing \d+ s earlier loses/ });
  await expect.poll(() => spoken(page)).toContainEqual(expect.stringMatching(/^Healing .* differently\.$/));
  await expectNow(page.evaluate(() => document.activeElement.tagName)).toBe('H2');
  for (const key of ['Space', 'PageDown', 'PageUp', 'ArrowRight', 'End', 'Escape'])
    await page.keyboard.press(key);
  await button(page, 'Watch it').click();
  await button(page, 'Slow motion').click();
  await button(page, 'Next').click();
  const step = await headline(page).innerText();
  await expect.poll(() => spoken(page)).toContainEqual(expect.stringMatching(/^Step 2 of \d\. /));
  await page.waitForURL(/slow-motion=2/);

  const linked = await open(page.url().slice(new URL(page.url()).origin.length));
  await linked.getByRole('heading', { name: step }).waitFor();
  await button(linked, 'Back to the class').click();
  await linked.getByText(`Your version · ${ROUND}`, { exact: true }).waitFor();
  await linked.close();

  await page.goBack();
  await button(page, 'Compare').waitFor();
  await page.goBack();
  await comparison.waitFor();
  await page.goBack();
  await button(page, 'Restore').click();
  await comparison.waitFor();
  await page.goBack();
  await button(page, 'Inspect').click();
  await page.waitForURL(`${start}&inspect=events`);
  await page.goBack();
  await page.getByRole('complementary').waitFor({ state: 'detached' });
  await page.waitForURL(start);
  await page.goBack();
  await page.getByRole('heading', { name: 'Classes', level: 1 }).waitFor();
});

test('playing writes no address, and a clicker works after a speed was chosen', async () => {
  const page = await open('/replay/sample');
  await page.waitForURL(/step=/);
  const addresses: string[] = [];
  page.on('framenavigated', (frame) => addresses.push(frame.url()));
  const speed = page.getByRole('combobox', { name: 'Speed' });
  await speed.selectOption('5');
  await button(page, 'Play').click();
  await page.locator('main[data-step=result]').waitFor();
  expect(addresses).toEqual([]);

  await speed.press('PageDown');
  await page.waitForURL(/step=.*answer/);
  await expectNow(speed.inputValue()).toBe('5');
});
