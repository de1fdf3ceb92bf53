import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { t as presenterText } from '#client/src/pages/console/activities/lesson/messages.ts';
import { whoMayWrite as words } from '#shared/lessons/english/01-who-may-write.ts';
import { expectAccessible } from '../support/axe.ts';
import { PHONE, type BrowserClass } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';
import { nextButton, pressNextUnless } from '../support/browser-next.ts';
import { endClass, expectFewControls, fromMenu, openTab } from '../support/dashboard.ts';
import { firstSentence } from '../support/lesson-text.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const LESSON = '01-who-may-write';

const button = (root: Page | Locator, name: string | RegExp): Locator =>
  root.getByRole('button', { name, exact: true });

async function joinAs(opened: BrowserClass, code: string, name: string): Promise<Page> {
  const phone = await opened.page(`/j/${code}`);
  await phone.getByLabel('Your name').fill(name);
  await button(phone, 'Join').click();
  await phone.getByText('You’re in.').waitFor();
  return phone;
}

/** The page times the second click: two clicks sent from here can be a second apart on a busy machine. */
async function doubleClick(target: Locator): Promise<void> {
  await target.click({ trial: true });
  await target.evaluate(async (element: HTMLElement) => {
    const pause = new Promise((resolve) => setTimeout(resolve, 200));
    element.click();
    await pause;
    element.click();
  });
}

/** Presses Next, and has students tap their cards, until Next has the label. Returns the number of cards tapped. */
async function playUntil(consolePage: Page, phones: readonly Page[], label: RegExp): Promise<number> {
  let cards = 0;
  const step = async () => {
    for (const phone of phones) {
      const card = phone.getByRole('region', { name: 'Your turn' }).getByRole('button', { disabled: false });
      if ((await card.count()) === 0) continue;
      await stage.clock.request(() => card.click());
      cards++;
    }
    const text = await pressNextUnless(consolePage, phones.length === 0 ? [label] : [label, /without them/]);
    if (label.test(text)) return true;
    await expectFewControls(consolePage);
    return false;
  };
  await expect.poll(step, { interval: 100 }).toBe(true);
  return cards;
}

test('a whole lesson, from the list of lessons to the grades, with a teacher who presses too much', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 2 });
  const consolePage = await opened.page('/lessons', LAPTOP);
  const addresses: string[] = [];
  consolePage.on('framenavigated', (frame) => addresses.push(frame.url()));
  await consolePage.getByRole('link', { name: `${words.title}: Preview` }).click();
  await button(consolePage, 'Teach').click();
  await button(consolePage, 'Start the lesson').waitFor();
  expect(addresses.join()).not.toContain('#');
  const code = /console\/([^#/]+)/.exec(consolePage.url())?.[1] ?? '';
  const wall = await opened.page(`/screen/${code}`, LAPTOP);
  const phones = [await joinAs(opened, code, 'Ana'), await joinAs(opened, code, 'Ben')];
  const [ana, ben] = phones as [Page, Page];
  await expectAccessible(consolePage);

  await doubleClick(button(consolePage, 'Start the lesson'));
  await wall.getByRole('img', { name: /^Step 1 of/ }).waitFor();
  let cards = await playUntil(consolePage, phones, /ask the question/);
  await doubleClick(nextButton(consolePage));
  await wall.getByText('0 of 2 answered').waitFor();
  await button(consolePage, presenterText('next.closeAndRun')).click();
  await consolePage.getByText('Nobody has voted. Close the vote anyway?').waitFor();
  await button(consolePage, 'Keep voting').click();

  await button(ana, /Blue/).click();
  await button(ben, /Grey/).click();
  await consolePage.getByText(firstSentence(presenterText('advice.disagree'))).waitFor();
  await button(consolePage, presenterText('showAnswer')).click();
  await consolePage.getByText('Expected answer: Nothing: not served').waitFor();
  await expectFewControls(consolePage);
  await expectAccessible(consolePage);
  await button(consolePage, presenterText('voteAgain')).click();
  await ana.getByText('vote again').waitFor();
  await button(ana, /Nothing: not served/).click();
  await button(ben, /Blue/).click();
  await wall.getByText('2 of 2 answered').waitFor();
  await button(consolePage, presenterText('next.closeAndRun')).click();
  cards += await playUntil(consolePage, phones, /^Next step/);

  await button(consolePage, 'Back').click();
  await wall.getByText('Looking back').waitFor();
  await fromMenu(consolePage, 'Ask your own question');
  await consolePage.getByRole('textbox', { name: 'Question' }).fill('Too fast?');
  await consolePage.getByLabel('Answer 1').fill('Slow down');
  await consolePage.getByLabel('Answer 2').fill('Go on');
  await button(consolePage, 'Ask everybody').click();
  await button(ben, /Slow down/).click();
  await wall.getByText('Too fast?').waitFor();
  await expectFewControls(consolePage);
  await consolePage.reload();
  await button(consolePage, 'Back to the lesson').click();
  await wall.getByText('Too fast?').waitFor({ state: 'detached' });

  cards += await playUntil(consolePage, phones, /^Next: show the answer/);
  await nextButton(consolePage).click();
  await wall.getByText(words.headline ?? '').waitFor();
  await ana.getByRole('heading', { name: 'You called it.' }).waitFor();
  await ben.getByRole('heading', { name: 'Not this time.' }).waitFor();
  expect(cards).toBeGreaterThanOrEqual(2);
  await playUntil(consolePage, phones, /^Close the vote and run it/);
  await button(ana, /No group/).click();
  await button(ben, /No group/).click();
  await wall.getByText('2 of 2 answered').waitFor();
  await playUntil(consolePage, phones, /^Finish for today/);

  const interview = await opened.page(`/interview/${code}`);
  await interview.getByText('What happened in this class').waitFor();
  await interview.getByText(words.question).waitFor();
  await expectAccessible(interview);
  await button(consolePage, 'All controls').click();
  await openTab(consolePage, 'Judge');
  await consolePage.getByRole('link', { name: 'The class’s marks and downloads' }).waitFor();
  await expectAccessible(consolePage);
  await fromMenu(consolePage, 'Another round or lesson…');
  await consolePage.getByRole('dialog').getByText('· given').waitFor();
  await expectAccessible(consolePage);
  await button(consolePage.getByRole('dialog'), /^Writing on both sides/).click();
  await button(consolePage, 'Start the lesson').waitFor();
  await consolePage.getByRole('region', { name: 'Your notes' }).waitFor();
  await expectFewControls(consolePage);
  await endClass(consolePage);
  await ben.getByText('Your points: 2 of 2').waitFor();
  await ana.reload();
  await ana.getByText('2 of 2 right').waitFor();

  const [replay] = await Promise.all([
    consolePage.context().waitForEvent('page'),
    consolePage.getByRole('region', { name: 'Podium' }).getByRole('link', { name: 'Marks' }).click(),
  ]);
  const saved = replay.waitForEvent('download');
  await button(replay, 'Download (CSV)').click();
  const gradebook = readFileSync(await (await saved).path(), 'utf8').replaceAll('"', '');
  expect(gradebook).toContain('Ana,2,2,1,2,1,1,1,2\r\nBen,2,2,1,1,1,1,1,2\r\n');

  await replay.goto(`${opened.origin}/recordings`);
  await replay.locator('li', { hasText: words.title }).getByRole('heading').getByRole('link').first().click();
  await replay.waitForURL(/class=/);
  await replay.getByRole('heading', { level: 3 }).getByRole('link', { name: words.title }).first().click();
  const player = replay.locator('main[data-step]');
  await player.getByRole('heading', { name: firstSentence(words.slides.cluster.caption) }).waitFor();
  const shown = [await player.innerText()];
  let step = await player.getAttribute('data-step');
  while (step !== 'takeaway') {
    await button(replay, 'Next moment').click();
    await expect.poll(() => player.getAttribute('data-step')).not.toBe(step);
    step = await player.getAttribute('data-step');
    shown.push(await player.innerText());
  }
  const captions = Object.values(words.slides).flatMap(({ caption }) => caption ?? []);
  const allShown = shown.join().replaceAll(/\s+/g, ' ');
  for (const text of [...captions, words.headline, words.slides.result.reason])
    expect(allShown).toContain(text);
  await button(replay, 'Previous moment').click();
  await expect.poll(() => player.getAttribute('data-step')).not.toBe('takeaway');
  await expectAccessible(replay);
});

test('from a phone: a lesson for a class without one, a restart, a bad file, and free play', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 3 });
  const consolePage = await opened.page(opened.room.consoleUrl, {
    ...PHONE,
    viewport: { width: 320, height: 568 },
  });
  await fromMenu(consolePage, 'Another round or lesson…');
  await consolePage.getByRole('button', { name: `${words.title}: Start` }).click();
  await button(consolePage, 'Start the lesson').waitFor();
  await playUntil(consolePage, [], /^Close the vote/);
  const box = await nextButton(consolePage).boundingBox();
  expect(box && box.x + box.width <= 320 && box.y + box.height <= 568).toBe(true);
  await expect.poll(() => consolePage.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await expectAccessible(consolePage);

  await fromMenu(consolePage, 'Restart lesson');
  await button(consolePage.getByRole('dialog'), 'Restart').click();
  await button(consolePage, 'Start the lesson').click();

  const text = await (await fetch(`${opened.origin}/api/lessons/${LESSON}`)).text();
  const file = path.join(stage.server.dataDir, 'mine.json');
  const choose = async (content: string): Promise<void> => {
    writeFileSync(file, content);
    await consolePage.getByLabel('Open a lesson file…').setInputFiles(file);
    await button(consolePage, 'Switch lesson').click();
  };
  await button(consolePage, 'Next step').waitFor();
  await fromMenu(consolePage, 'Another round or lesson…');
  await choose(text.replace('"choices"', '"chioces"'));
  await consolePage.getByRole('alert').filter({ hasText: 'chioces' }).waitFor();
  await expect.poll(() => nextButton(consolePage).textContent()).toContain('Next step');
  await choose(`\uFEFF${text.replace(words.title, 'My own lesson')}`);
  await consolePage.getByRole('heading', { name: 'My own lesson' }).first().waitFor();

  await fromMenu(consolePage, 'Present on this screen');
  await consolePage.getByRole('region', { name: 'Your notes' }).waitFor({ state: 'detached' });
  await consolePage.reload();
  await button(consolePage, 'Start the lesson').waitFor();
  await expectNow(consolePage.content()).not.toMatch(new RegExp(`Your notes|${opened.room.secret}`));
  await expectAccessible(consolePage);
  await fromMenu(consolePage, 'Free play');
  await button(consolePage, 'Cut the network').waitFor();
});

test('a lesson file can be dropped on the list of lessons, and its mistakes are shown in view', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 2 });
  const page = await opened.page('/lessons', LAPTOP);
  const text = await (await fetch(`${opened.origin}/api/lessons/${LESSON}`)).text();
  const drop = async (file: string): Promise<void> => {
    const dataTransfer = await page.evaluateHandle((content) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([content], 'mine.json', { type: 'application/json' }));
      return transfer;
    }, file);
    await page.getByRole('group', { name: 'Choose a lesson' }).dispatchEvent('drop', { dataTransfer });
  };
  await page.getByRole('button', { name: /^A server crash in HBase/ }).scrollIntoViewIfNeeded();
  await drop('{\n"id": mine\n}');
  const alert = page.getByRole('alert').filter({ hasText: 'Line 2' });
  await expect.poll(async () => (await alert.boundingBox())?.y).toBeGreaterThanOrEqual(-1);
  await drop(text);
  await button(page, 'Start the lesson').waitFor();
});

test('the private link of an ended class gives another browser its key', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 2 });
  const consolePage = await opened.console();
  await endClass(consolePage);
  await consolePage.getByRole('heading', { name: 'The class has ended' }).waitFor();
  const other = await opened.page(opened.room.consoleUrl, LAPTOP);
  await other.waitForURL((url) => url.hash === '');
  await other.getByRole('link', { name: 'Marks and downloads' }).click();
  await other.getByRole('link', { name: 'Settings' }).click();
  await button(other, 'Delete class').waitFor();
});
