import { readFile } from 'node:fs/promises';
import type { BrowserContextOptions, Locator, Page, Request } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { VISITS } from '../support/page-loads.ts';
import { hostExportedSite } from '../support/static-host.ts';
import { sweepRow } from '../support/sweep.ts';
import { Visitor } from './playing-alone.ts';

const stage = new SteppedStage();

const SAVE_STORY = 'Save the story of your game';
const LOST = /^The stroke from n\d+ \(you\) was confirmed, but is lost/;

async function open(address: string, options: BrowserContextOptions): Promise<Page> {
  stage.keepTapGuard();
  const page = await stage.newPage(options);
  await page.goto(address);
  return page;
}

async function downloadedBy(page: Page, press: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return readFile(await download.path(), 'utf8');
}

/** The guide is below the phone on a narrow screen, and beside it on a wide one. */
async function expectInViewOnPhone({ phone, guide }: Visitor, element: Locator): Promise<void> {
  const hiddenHeight = async () => {
    const [box, frame, bar] = await Promise.all(
      [element, phone.owner(), guide].map((part) => part.boundingBox()),
    );
    const isGuideBeside = bar.x + bar.width <= frame.x;
    return box.y + box.height - (isGuideBeside ? frame.y + frame.height : bar.y);
  };
  await expect.poll(hiddenHeight).toBeLessThanOrEqual(0);
}

async function playAsVisitor(): Promise<void> {
  const page = await open(`http://127.0.0.1:${stage.server.port}/`, {
    viewport: { width: 1366, height: 768 },
  });
  await page.getByRole('link', { name: 'Learn alone' }).click();
  const visitor = new Visitor(page, async (step) => {
    if (step === 'warm-up')
      await expectInViewOnPhone(visitor, visitor.phone.getByRole('button', { name: 'Pick for me' }));
    if (step === 'reveal 1') await expectAccessible(page);
    if (step === 'partition 2') await page.reload();
    if (step === 'reveal 2') await visitor.wall.getByText('confirmed, then lost').first().waitFor();
  });
  await visitor.wall.getByText('You', { exact: true }).waitFor();
  await visitor.play();

  await visitor.press('Finish', 1);
  const story = await downloadedBy(page, () => page.getByRole('button', { name: SAVE_STORY }).click());
  for (const part of ['Losing the quorum', 'You lost', 'Merging a conflict']) expect(story).toContain(part);
  await page.getByRole('heading', { name: 'Three regions' }).waitFor();
}

async function playAsHomework(): Promise<void> {
  const site = await hostExportedSite();
  onTestFinished(() => site.close());
  const page = await open(`${site.url}solo.html?homework#course=core-live`, {
    viewport: { width: 320, height: 568 },
  });
  await page.getByRole('button', { name: 'Start: One picture, three databases' }).click();
  const visitor = new Visitor(page, async (step) => {
    if (step === 'reveal 1') await expectAccessible(page);
    if (step === 'partition 2') await page.reload();
    if (step === 'reveal 2') await page.getByRole('banner').getByText('Round 2 of 3').waitFor();
    if (step === 'reveal 2') expect(await visitor.watchSlowMotion(visitor.phone)).toMatch(LOST);
    // The phone comes back by itself for the next turn.
    if (step === 'reveal 1') await visitor.guide.getByRole('button', { name: 'Overview' }).click();
  });
  await visitor.play();

  await visitor.press('My results', 1);
  await page.getByLabel('Your name').fill('Student');
  const file = await downloadedBy(page, () => page.getByRole('button', { name: 'Save result file' }).click());
  expect(JSON.parse(file).lessons).toMatchObject([
    {
      id: 'live-class',
      isFinished: true,
      questions: [{ isRight: true }, { isRight: false }, { isRight: true }],
    },
  ]);
  expect(site.missing).toEqual([]);
}

async function playRegionsAsHomework(): Promise<void> {
  const site = await hostExportedSite();
  onTestFinished(() => site.close());
  const page = await open(`${site.url}solo.html?homework#open=live-regions`, {
    viewport: { width: 320, height: 568 },
  });
  const visitor = new Visitor(page, async (step) => {
    if (step === 'fewest cuts partition') await page.reload();
  });
  await visitor.playRegions();
  // The comparison is only on the wall.
  await page.locator('iframe[title=Overview]').waitFor();
  await visitor.press('Cut freely');
  await visitor.isPrompted('Tap any link in the overview', 'free');

  await visitor.press('My results', 1);
  await page.getByLabel('Your name').fill('Student');
  const file = await downloadedBy(page, () => page.getByRole('button', { name: 'Save result file' }).click());
  expect(JSON.parse(file).lessons).toMatchObject([{ id: 'live-regions', isFinished: true, questions: [] }]);
  expect(site.missing).toEqual([]);
}

const WAYS = [
  ['as homework on a small phone without a server, and its marks are handed in', playAsHomework],
  ['from the start page beside the wall, and leads to a saved story and the next part', playAsVisitor],
  ['in three regions, as homework that stays finished while the student cuts freely', playRegionsAsHomework],
] as const;

test.each(sweepRow(WAYS, 0))('the live class is played alone %s', (_, play) => play());

test('a visitor without a server plays the choice of reads, goes on to the shop, and saves its story', async () => {
  const site = await hostExportedSite();
  onTestFinished(() => site.close());
  const page = await open(site.url, { viewport: { width: 390, height: 664 } });
  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByRole('link', { name: 'Consistency and its cost: Play alone' }).click();
  const visitor = new Visitor(page, async (step) => {
    if (step === 'shop partition') await page.reload();
    if (step !== 'shop comparison') return;
    const readOn = visitor.guide.getByRole('button', { name: 'Read on' });
    await readOn.waitFor();
    await expectNow(visitor.guide.getByRole('button', { name: 'Change the cost' }).count()).toBe(0);
    await readOn.click();
    await expectInViewOnPhone(visitor, visitor.phone.getByRole('group', { name: 'Gift cards' }));
  });
  await visitor.guide.getByRole('button', { name: 'node', exact: true }).click();
  await page.getByRole('dialog', { name: 'node' }).getByRole('button', { name: 'Close' }).click();
  await visitor.playReads();
  await visitor.phone.getByRole('heading', { name: '1 stale answer, and 1 read was not served' }).waitFor();
  const inClass = await visitor.watchSlowMotion(visitor.phone);

  await visitor.phone.getByRole('button', { name: 'Menu' }).click();
  await visitor.phone.getByRole('button', { name: 'My story', exact: true }).click();
  const myClass = visitor.phone.getByRole('dialog', { name: 'My story' });
  expect(await visitor.watchSlowMotion(visitor.phone, myClass)).toBe(inClass);
  expect(await downloadedBy(page, () => myClass.getByRole('button', { name: SAVE_STORY }).click())).toContain(
    inClass,
  );
  await page.keyboard.press('Escape');
  await myClass.getByRole('link', { name: 'Watch your game again' }).click();
  const player = page.frameLocator('iframe[title="Your story"]');
  const nextMoment = () => player.getByRole('button', { name: 'Next moment' }).click();
  await player.locator('main[data-step=predict]').waitFor();
  // The round's recording plays between the prediction and its result.
  for (let moments = 0; !(await player.locator('main[data-step=result]').isVisible()); moments++) {
    expect(moments, 'the result comes').toBeLessThan(12);
    await nextMoment();
  }
  await nextMoment();
  await player.locator('main[data-step=prediction]').waitFor();
  await nextMoment();
  expect(await visitor.watchSlowMotion(player)).toBe(inClass);
  await page.getByRole('button', { name: 'Back', exact: true }).click();

  await page.getByRole('link', { name: 'Course' }).click();
  await page.getByRole('link', { name: 'The shop' }).click();
  await visitor.playShop();
  await visitor.phone.getByRole('button', { name: 'Menu' }).click();
  const story = await downloadedBy(page, () =>
    visitor.phone.getByRole('button', { name: SAVE_STORY }).click(),
  );
  expect(story).toContain('Your design');
  expect(site.missing).toEqual([]);
});

test('a round reaches its result after the connection is lost', async () => {
  stage.keepTapGuard();
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const laterScreens = ['vote-parts', 'closing-screens'].map((name) =>
    page.waitForResponse(`**/${name}-*.js`),
  );
  const pending = new Set<Request>();
  page.on('request', (request) => request.url().includes('/assets/') && pending.add(request));
  page.on('requestfinished', (request) => pending.delete(request));
  await page.goto(`http://127.0.0.1:${stage.server.port}${VISITS['Play alone'].address()}`);
  await Promise.all(laterScreens);
  await expect.poll(() => [...pending].map((request) => request.url())).toEqual([]);
  await page.context().setOffline(true);

  const visitor = new Visitor(page);
  await visitor.warmUp();
  await visitor.predictAndPaint(1, 'Somebody waits or is not served');
  await visitor.healAndReveal(1, /refused|unanswered/);
});
