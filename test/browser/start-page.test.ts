import { expect, onTestFinished, test } from 'vitest';
import { bothSaidYes as words } from '#shared/lessons/english/05-both-said-yes.ts';
import { request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';
import { firstSentence } from '../support/lesson-text.ts';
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
  await page.getByRole('button', { name: 'Heal the network', exact: true }).dblclick();
  await page.getByText('strokes were confirmed, then lost.').waitFor();
  await expectAccessible(page);
  await expect.poll(width).toBe(320);

  await page.evaluate('scrollTo(0, 0)');
  const sample = page.getByRole('link', { name: 'Watch a sample class' });
  await expectNow(sample.boundingBox().then(({ y, height }) => y + height)).toBeLessThanOrEqual(568);
  await sample.click();
  await page.getByRole('button', { name: 'Next moment' }).waitFor();
  await page.goBack();

  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await page.getByLabel('Search lessons').fill('split brain last write');
  await page.getByRole('button', { name: /^Leaders and network partitions/ }).waitFor({ state: 'detached' });
  await expectAccessible(page);
  await expect.poll(width).toBe(320);

  await page.getByRole('link', { name: `${words.title}: Preview` }).click();
  await page.getByRole('listitem').getByText(firstSentence(words.slides.reads.caption)).first().waitFor();
  await page.getByText('Leaders and network partitions (or the round “Three regions”').waitFor();
  const answer = page.getByText(`Right answer: ${words.choices[3]}`);
  await expectNow(answer.isVisible()).toBe(false);
  await expect
    .poll(() => page.getByRole('textbox', { name: 'Homework link' }).inputValue())
    .toMatch(new RegExp(`^${opened.origin}/solo.html\\?homework#assignment=[\\w-]+&open=05-both-said-yes$`));
  await page.getByText('The answer and teaching notes').click();
  await answer.waitFor();
  await expectAccessible(page);
  await expect.poll(width).toBe(320);
  await page.emulateMedia({ media: 'print' });
  await expect.poll(() => page.getByRole('button').count()).toBe(0);
  await answer.waitFor();
});

test('a laptop’s first screen has the three plans, and the class that it starts is listed by name', async () => {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const origin = `http://127.0.0.1:${stage.server.port}`;
  await page.goto(origin);
  await page.getByRole('button', { name: 'Heal the network', exact: true }).waitFor();
  await expect.poll(() => page.locator('.button.primary').allInnerTexts()).toEqual(['Teach a class']);
  const lastLink = page.getByRole('link', { name: 'Three meetings' }).boundingBox();
  await expectNow(lastLink.then(({ y, height }) => y + height)).toBeLessThanOrEqual(768);

  const opening = page.waitForResponse('**/api/classrooms');
  await page.getByRole('button', { name: 'Teach a class' }).click();
  const { id, code, secret } = await (await opening).json();
  await page.waitForURL(/\/console\//);
  await request(origin, `PATCH /api/classes/${id}`, secret, { name: 'Week 3' });
  await page.goto(origin);
  await page.getByRole('link', { name: new RegExp(`^Week 3 ${code}`) }).waitFor();
});

test('an exported site says why nobody can join, and its editor shares a draft as homework', async () => {
  const host = await hostExportedSite();
  const page = await stage.newPage({ reducedMotion: 'reduce' });
  onTestFinished(() => host.close());
  await page.goto(host.url);
  await page.getByText('This site has no server').waitFor();
  await expectNow(page.getByRole('button', { name: /Join|Start|Teach/ }).count()).toBe(0);
  await page.getByRole('link', { name: 'One lecture' }).click();
  await page.getByRole('button', { name: 'Change this plan' }).click();
  await page.getByLabel('Title of the plan').fill('Without a server');
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await page.goto(await page.getByRole('textbox', { name: 'Link to the plan' }).inputValue());
  await page.getByText('Plan from a link').waitFor();
  await page.getByRole('heading', { name: 'Without a server' }).waitFor();
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Lessons' }).click();
  const preview = page.getByRole('link', { name: 'A database with a single copy: Preview' });
  await preview.waitFor();
  await expectNow(page.getByRole('button', { name: /: Teach$/ }).count()).toBe(0);

  await preview.click();
  await page.getByRole('link', { name: 'Edit a copy' }).click();
  await page.getByLabel('Title', { exact: true }).fill('<b>Shared</b> by link');
  await page.reload();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.goto(await page.getByRole('textbox', { name: 'Homework link' }).inputValue());
  await page.getByText('<b>Shared</b> by link').first().waitFor();
  expect(host.missing).toEqual([]);
});
