import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fileFragment, lessonInFragment } from '#client/src/features/lesson-picker/links.ts';
import { t } from '#client/src/pages/solo/deck/messages.ts';
import { t as explainText } from '#client/src/pages/student/explain/messages.ts';
import { sentencesOf } from '#client/src/features/slides/sentences.ts';
import { bothSaidYes as words } from '#shared/lessons/english/05-both-said-yes.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { NOTED_LESSON } from '../support/noted-lesson.ts';
import { hostExportedSite, type StaticHost } from '../support/static-host.ts';
import { EXAMPLE } from '../teaching/example.ts';

const ASKED = sentencesOf(words.question).at(-1);

const stage = new SteppedStage();
let host: StaticHost;

beforeAll(async () => {
  host = await hostExportedSite();
});
afterAll(() => host.close());

async function open(url: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await stage.newPage({ reducedMotion: 'no-preference', ...options });
  await page.goto(url);
  return page;
}

async function printedPages(page: Page): Promise<number> {
  const pdf = await page.pdf({ preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type \/Page\b/g).length;
}

test('a teacher prints a lesson’s slides one per page, with and without answers', async () => {
  const page = await open(`http://127.0.0.1:${stage.server.port}/lesson/05-both-said-yes`);
  await page.getByRole('link', { name: 'Print or embed slides' }).click();
  const slides = page.getByRole('region', { name: /^Slide \d/ });
  await page.getByText(words.headline).waitFor();
  await expectNow(page.locator('[data-moving=true]').count()).toBe(0);
  await expectNow(printedPages(page)).toBe(await slides.count());
  await slides.filter({ hasText: 'Right answer' }).getByText(words.slides.result.reason).waitFor();
  const count = await slides.count();
  await expectNow(slides.locator('[data-page-number]').allInnerTexts()).toEqual(
    Array.from({ length: count }, (_, i) => `${i + 1} / ${count}`),
  );

  await page.getByLabel('Without answers').check();
  await page.getByText(words.headline).waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: ASKED }).waitFor();
  await expectNow(page.locator('main').innerText()).not.toMatch(/Right answer|answered|Join at/);
  await expectNow(printedPages(page)).toBe(await slides.count());
  await expectAccessible(page);

  // Another language reloads the page from its address.
  await page.getByLabel('Lecture notes').check();
  await Promise.all([page.waitForEvent('load'), page.getByLabel('Language').selectOption('en')]);
  expect(page.url()).toContain('#lang=en&slides&without-answers&lecture-notes&');
  await page.getByRole('radio', { name: 'Without answers', checked: true }).waitFor();
  await page.getByRole('radio', { name: 'Lecture notes', checked: true }).waitFor();

  await slides.first().getByRole('button', { name: 'Link or embed' }).click();
  await page.getByText('Other sites cannot embed this server’s pages.').waitFor();
});

test('lecture notes have the purpose and each explanation, and a handout has none after the first question', async () => {
  const page = await open(`${host.url}solo.html${fileFragment(NOTED_LESSON)}&slides`);
  const explained = async () =>
    [...(await page.locator('main').innerText()).matchAll(/<b>explanation<\/b> of ([\w-]+)/g)].map(
      ([, id]) => id,
    );
  await page.getByLabel(t('layout.notes')).check();
  await expect.poll(explained).toEqual(Object.keys(NOTED_LESSON.words.slides));
  await page.getByText('PUBLIC answer on read').waitFor();
  await expectNow(page.locator('main').innerText()).not.toContain('PRIVATE');
  await expectNow(printedPages(page)).toBeLessThan(
    await page.getByRole('region', { name: /^Slide \d/ }).count(),
  );
  await expectAccessible(page);

  await page.getByLabel(t('version.questions')).check();
  await expect.poll(explained).toEqual(['lobby', 'setup', 'question']);

  await page.goto(`${host.url}solo.html?slides${fileFragment(NOTED_LESSON)}&slide=read`);
  await page.getByRole('button', { name: explainText('explain') }).click();
  await page.getByRole('dialog').getByText('PUBLIC <b>explanation</b> of read.').waitFor();
});

test('a slide of a teacher’s own lesson plays in a page on another site, without the notes', async () => {
  const title = '"><b>Mine</b> & yours';
  const lesson = { ...EXAMPLE, words: { ...EXAMPLE.words, title } };
  const page = await open(`${host.url}solo.html${fileFragment(lesson)}&slides`);
  await page.getByRole('button', { name: 'Link or embed' }).first().click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  expect(lessonInFragment(new URL(link).hash).words).toMatchObject({ title, hint: '-' });
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();

  const course = await open(
    `${host.url.replace('classroom.test', '127.0.0.1')}manual/teaching/writing-a-lesson.html`,
  );
  await course.setContent(code);
  await expectNow(course.locator('iframe').getAttribute('title')).toBe(title);
  const frame = course.frameLocator('iframe');
  const picture = frame.locator('[data-stage][data-moving=false]');
  await picture.waitFor();
  await expectNow(picture.getAttribute('data-motion-ms').then(Number)).toBeGreaterThan(0);
  await expectNow(frame.getByRole('button').count()).toBe(1);
  const isMovingAgain = frame
    .getByRole('button', { name: 'Play again' })
    .evaluate(async (button: HTMLElement) => {
      button.click();
      await Promise.resolve();
      return document.querySelector('[data-moving=true]') !== null;
    });
  await expectNow(isMovingAgain).toBe(true);

  await course.evaluate(() => addEventListener('keydown', ({ key }) => (document.title = key)));
  await frame.getByRole('button', { name: 'Play again' }).click();
  await course.keyboard.press('PageDown');
  await expectNow(course.title()).toBe('PageDown');

  // The course site Canvas removes this property and keeps the others.
  await course.locator('iframe').evaluate(({ style }) => style.removeProperty('aspect-ratio'));
  await expectNow(course.locator('iframe').boundingBox()).toMatchObject({ width: 800, height: 450 });

  await course.setContent(code.replace('<iframe', '<iframe sandbox="allow-scripts"'));
  await frame.getByText(/sandbox must include allow-scripts and allow-same-origin/).waitFor();
  await course.close();
  // The sandboxed frame may not load its scripts.
  expect(stage.takeErrors().filter((error) => !error.includes('CORS'))).toEqual([]);
});

test('a slide opens although its # was escaped, and prints in colour on one page', async () => {
  const fragment = '%23slide=question&open=05-both-said-yes';
  const page = await open(`http://127.0.0.1:${stage.server.port}/solo.html${fragment}`);
  const question = page.getByRole('heading', { name: ASKED });
  await question.waitFor();
  // The links of release 0.5 have no query.
  for (const query of ['', '?slides']) {
    await page.goto(`${host.url}solo.html${query}${fragment}`);
    await question.waitFor();
  }
  await page.emulateMedia({ media: 'print' });
  const adjustment = question.evaluate((text) =>
    getComputedStyle(text).getPropertyValue('-webkit-print-color-adjust'),
  );
  await expectNow(adjustment).toBe('exact');
  await expectNow(printedPages(page)).toBe(1);
});

test.each([
  ['#slide=gone&open=05-both-said-yes', 'There is no such slide'],
  ['#slide=&open=05-both-said-yes', 'There is no such slide'],
  ['#slides&open=05-both', 'There is no lesson “05-both”.'],
  [`${fileFragment({ id: 'broken' })}&slides`, 'is missing'],
])('the link %s says what is wrong', async (fragment, text) => {
  const page = await open(`${host.url}solo.html${fragment}`);
  await expect.poll(() => page.getByRole('alert').first().innerText()).toContain(text);
});
