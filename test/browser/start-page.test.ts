import { expect, onTestFinished, test } from 'vitest';
import { bothSaidYes as words } from '#shared/lessons/english/05-both-said-yes.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';
import { hostExportedSite } from '../support/static-host.ts';

const stage = new SteppedStage();

test('a visitor on a small phone sees a split brain, finds a lesson and previews it', async () => {
  const opened = await stage.open({ system: 'single-copy', nodes: 2 }, 'classroom.test');
  const page = await opened.page('/', {
    viewport: { width: 320, height: 568 },
    colorScheme: 'dark',
    reducedMotion: 'no-preference',
  });
  const width = () => page.evaluate(() => document.documentElement.scrollWidth);

  await page.getByText('cells are promised to two people.').waitFor();
  await page.getByRole('button', { name: 'Heal the partition' }).dblclick();
  await page.getByText('strokes were confirmed, then lost.').waitFor();
  await page.getByLabel('Search lessons').fill('split brain last write');
  await page.getByRole('button', { name: /^Leaders and network partitions/ }).waitFor({ state: 'detached' });
  await expectAccessible(page);
  await expect.poll(width).toBe(320);

  await page.getByRole('link', { name: `${words.title}: Preview` }).click();
  await page.getByRole('listitem').getByText('Both sides read.').first().waitFor();
  const answer = page.getByText('Right answer: Only B’s read');
  await expectNow(answer.isVisible()).toBe(false);
  await expect
    .poll(() => page.getByRole('textbox', { name: 'Homework link' }).inputValue())
    .toBe(`${opened.origin}/solo.html?homework#open=05-both-said-yes`);
  await page.getByText('The answer and teaching notes').click();
  await answer.waitFor();
  await expectAccessible(page);
  await expect.poll(width).toBe(320);
  await page.emulateMedia({ media: 'print' });
  await expect.poll(() => page.getByRole('button').count()).toBe(0);
  await answer.waitFor();
});

test('a laptop’s first screen has one main action, the course and every other way in', async () => {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(`http://127.0.0.1:${stage.server.port}/`);
  await page.getByRole('button', { name: 'Heal the partition' }).waitFor();
  await page.getByRole('button', { name: 'The live class: Start' }).waitFor();
  await expect.poll(() => page.locator('.button.primary').allInnerTexts()).toEqual(['Start the live class']);
  for (const name of ['Recordings', 'Class code', 'Revision page', 'Choosing CP or AP', 'Set homework']) {
    const box = page.getByText(name).first().boundingBox();
    await expectNow(box.then(({ y, height }) => y + height)).toBeLessThanOrEqual(768);
  }
  await page.getByRole('button', { name: 'Set homework' }).click();
  await expect
    .poll(() => page.getByRole('textbox', { name: 'Homework link for this course' }).inputValue())
    .toMatch(/#course=core-rounds$/);
});

test('an exported site says why nobody can join, and its editor shares a draft as homework', async () => {
  const host = await hostExportedSite();
  const page = await stage.newPage({ reducedMotion: 'reduce' });
  onTestFinished(() => host.close());
  await page.goto(host.url);
  await page.getByRole('heading', { name: 'Joining and teaching need a server' }).waitFor();
  const preview = page.getByRole('link', { name: 'A database with a single copy: Preview' });
  await preview.waitFor();
  await expectNow(page.getByRole('button', { name: /Join|Teach/ }).count()).toBe(0);

  await preview.click();
  await page.getByRole('link', { name: 'Edit a copy' }).click();
  await page.getByLabel('Title', { exact: true }).fill('<b>Shared</b> by link');
  await page.reload();
  await page.getByRole('button', { name: 'Set homework' }).click();
  await page.goto(await page.getByRole('textbox', { name: 'Homework link' }).inputValue());
  await page.getByText('<b>Shared</b> by link').first().waitFor();
  expect(host.missing).toEqual([]);
});
