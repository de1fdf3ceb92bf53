import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { skillsAfter } from '#client/src/features/practice/course-skills.ts';
import { TASK_IDS } from '#shared/boards/canvas/regions/setups.ts';
import { COURSES, findLiveRound } from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { expectAccessible } from '../support/axe.ts';
import { expectNow } from '../support/browser-now.ts';
import { BrowserSession } from '../support/browser-session.ts';
import { hostExportedSite } from '../support/static-host.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';
import { Visitor } from './playing-alone.ts';

/* Somebody who learns alone, on a phone and without a server. `SCREENSHOTS=FOLDER` saves the screens of their path. */

const PARTS = COURSES['core-rounds'];
const COVER = 'main[data-kind=lobby]';
const OF_A_CLASSROOM = /.*(\bphones?\b|\bwall\b|\bclass\b|voting closes|teacher|student).*/gi;
/** A lesson's buttons wait this long after each step, which adds minutes to the whole course. */
const SKIP_READING_TIME = `{
  const { setTimeout } = window;
  window.setTimeout = (task, ms, ...args) => setTimeout(task, ms === 400 ? 0 : ms, ...args);
}`;

const session = new BrowserSession();
let site;
beforeAll(async () => {
  site = await hostExportedSite();
});
afterAll(() => site.close());

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, level: 2 });

/** `finished`: parts that were played to their end with release 1.0.0. */
async function openPhone(address: string, finished: readonly string[] = []): Promise<Page> {
  const { origin, pathname } = new URL(site.url);
  const localStorage = finished.map((id) => ({
    name: `quorum-call:finished@${pathname}:${id}`,
    value: 'yes',
  }));
  const storageState = { cookies: [], origins: [{ origin, localStorage }] };
  const page = await session.newPage({ viewport: { width: 390, height: 664 }, storageState });
  await page.addInitScript(SKIP_READING_TIME);
  await page.goto(site.url + address);
  return page;
}

let pictures = 0;
async function photograph(page: Page, name: string): Promise<void> {
  const folder = process.env['SCREENSHOTS'];
  if (folder === undefined) return;
  mkdirSync(folder, { recursive: true });
  await page.screenshot({ path: path.join(folder, `${String(++pictures).padStart(3, '0')} ${name}.png`) });
}

/** Takes the first answer to each question, and completes an exercise with its last buttons. */
async function playLesson(page: Page, isDone = () => button(page, 'Finish').isVisible()): Promise<void> {
  const exercise = page.locator('fieldset[aria-label="Your answer"]');
  const unanswered = button(page, /^(Choose an answer|Answer above first)$/);
  const isHalfAnswered = async () =>
    (await exercise.getByRole('button', { pressed: true }).count()) > 0 && unanswered.isVisible();
  await new HomeworkPage(page).playUntil(async () => {
    const next = exercise.getByRole('button', { pressed: false, disabled: false }).last();
    if (await isHalfAnswered()) await next.click({ timeout: 2000 }).catch(() => undefined);
    return isDone();
  });
}

/** Returns the lines in which its screens spoke to a class. */
async function playRound(page: Page, id: string): Promise<string[]> {
  const lines: string[] = [];
  const visitor = new Visitor(page, async (step) => {
    for (const screen of [visitor.guide, visitor.phone.locator('body'), visitor.wall.locator('body')])
      lines.push(...((await screen.innerText()).match(OF_A_CLASSROOM) ?? []));
    await photograph(page, step);
  });
  const plays = {
    'live-class': () => visitor.play(),
    'live-regions': () => visitor.playRegions(),
    'live-reads': () => visitor.playReads(),
    'live-shop': () => visitor.playShop(),
  };
  await plays[id]();
  return lines;
}

test(
  'the large button leads from Learn alone through all eleven parts to the ending',
  { timeout: 900_000 },
  async () => {
    session.keepTapGuard();
    const page = await openPhone('');
    const lessonFiles: string[] = [];
    page
      .context()
      .on('request', (request) => lessonFiles.push(...(/lesson-\d\d-/.exec(request.url()) ?? [])));
    await link(page, 'Learn alone').click();

    const spokenToClass: string[] = [];
    for (const [index, id] of PARTS.entries()) {
      await page
        .getByText(`Part ${index + 1} of 11`)
        .last()
        .waitFor();
      expect(page.url()).toContain(`lesson=${id}`);
      if (id === '01-who-may-write') {
        const slide = page.locator('main[data-slide="4"]');
        await playLesson(page, () => slide.isVisible());
        await page.reload();
        await slide.waitFor();
        await link(page, 'Course').click();
        await page.getByText(/^2 of 11 parts finished/).waitFor();
        await photograph(page, 'course');
        await expectAccessible(page);
        await link(page, 'Start page').click();
        await photograph(page, 'start page');
        await link(page, 'Continue with part 3').click();
        await slide.waitFor();
        await photograph(page, 'lesson');
      }
      if (id === '23-one-shop-two-stores')
        await page.getByText('In your shop, each feature stood alone').waitFor();
      if (findLiveRound(id) === null) await playLesson(page);
      else spokenToClass.push(...(await playRound(page, id)));
      if (index === 1) expect(lessonFiles).toEqual([]);

      await (findLiveRound(id) === null
        ? button(page, 'Finish').click()
        : new Visitor(page).press('Finish', 1));
      await page.getByText('Finished, and saved in this browser').waitFor();
      await photograph(page, `end of ${id}`);
      if (index === 0) await expectAccessible(page);
      const onward = index < PARTS.length - 1 ? 'Next part' : 'See your results';
      await link(page, skillsAfter(id).length > 0 ? `Skip to part ${index + 2}` : onward).click();
    }

    await heading(page, 'You have finished the course.').waitFor();
    await page.getByText('11 of 11 parts finished').waitFor();
    await photograph(page, 'ending');
    await expectAccessible(page);
    const tasks = await page.evaluate(
      () => Object.entries(localStorage).find(([name]) => name.endsWith(':tasks'))[1],
    );
    expect(Object.keys(JSON.parse(tasks))).toEqual([...TASK_IDS, 'quorum-design', 'quorum-attack']);
    await link(page, /^Who can write/).waitFor();
    const score = await page.getByText(/^You got \d+ of 16 questions right/).innerText();

    // The second prediction of the live class was wrong, and then the first question of a lesson.
    await button(page, /^Try again/)
      .first()
      .click();
    await page.getByRole('button', { name: 'Both get it, then one loses it' }).click();
    await button(page, 'Confirm answer').click();
    await page.locator('[data-mark=right]').waitFor();
    await photograph(page, 'retried prediction');
    await button(page, 'Next question').click();
    await page.getByText(english['01-who-may-write'].slides.question.given).waitFor();
    await page.getByText(/^Try again: question 2 of/).waitFor();
    await photograph(page, 'retried question');
    await page.getByRole('button', { name: /Blue$/ }).click();
    await button(page, 'Confirm answer').click();
    await page.getByText('The answer: Nothing: not served').waitFor();
    await page.getByText(english['01-who-may-write'].slides.result.reason).waitFor();
    await photograph(page, 'retried answer');
    await expectAccessible(page);
    await page.reload();
    await page.getByText(score).waitFor();
    await expectNow(page.getByText('Right this time').count()).toBe(1);

    await link(page, 'Test yourself').click();
    await page.getByRole('button', { name: 'True' }).first().waitFor();
    await link(page, 'Back to your results').click();
    await page.getByText(score).waitFor();
    expect([...new Set(spokenToClass)]).toEqual([]);
    expect(site.missing).toEqual([]);
  },
);

test('parts that release 1.0.0 marked still count, and deleting the progress deletes all of it', async () => {
  const last = '05-both-said-yes';
  const page = await openPhone(
    'index.html#/lessons',
    PARTS.filter((id) => id !== last),
  );
  const finishedMarks = page.getByText('Finished', { exact: true });
  await expect.poll(() => finishedMarks.count()).toBe(10);
  const course = await page.context().newPage();
  await course.goto(`${site.url}solo.html#learn=end`);
  await course.getByText(/^10 of 11 parts finished/).waitFor();
  await link(course, `Continue: ${english[last].title}`).click();
  await playLesson(course);
  await expect.poll(() => finishedMarks.count()).toBe(11);

  await button(course, 'Finish').click();
  await expect.poll(() => link(course, 'Skip').getAttribute('href')).toContain('#learn=end');
  await button(course, 'Back to the lesson').click();
  await course.getByText('What to remember').waitFor();
  await link(course, 'Course').click();
  await button(course, 'Shared computer? Delete my progress').click();
  await button(course, 'Delete it').click();
  await course.getByText(/^0 of 11 parts finished/).waitFor();
  await expect.poll(() => finishedMarks.count()).toBe(0);
  await course.getByRole('link', { name: english[last].title }).click();
  await course.locator(COVER).waitFor();
});

test('a browser that blocks storage plays on from part to part, and says that nothing is kept', async () => {
  const page = await session.newPage({ viewport: { width: 390, height: 664 } });
  await page.addInitScript(`${SKIP_READING_TIME}
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
      Object.defineProperty(window, name, { get() { throw new DOMException('blocked', 'SecurityError'); } });`);
  await page.goto(`${site.url}solo.html#play&lesson=05-both-said-yes`);
  await playLesson(page);
  await button(page, 'Finish').click();
  await page.getByRole('alert').getByText('Nothing is kept').waitFor();
  await expectNow(page.getByText('saved in this browser').count()).toBe(0);
  await link(page, 'Skip to part 9').click();
  await page.getByText('servers of an online shop').waitFor();
  await link(page, 'Course').click();
  await page.getByText(/^1 of 11 parts finished/).waitFor();
});

test('a student who follows a link out of their homework is led back to it, and it ticks the part', async () => {
  const [before, assigned] = ['01-who-may-write', '37-nobody-has-both'];
  const page = await openPhone(`solo.html?homework#open=${assigned}`);
  await button(page, 'Homework').click();
  await page.getByText('0 of 1 lesson finished').waitFor();
  await expectNow(link(page, 'Lessons').count()).toBe(0);
  await button(page, /^Continue: /).click();
  await link(page, english[before].title).click();
  await playLesson(page);
  await button(page, 'Finish').click();
  await link(page, 'Skip to part 4').click();

  await heading(page, 'This is also your homework').waitFor();
  await photograph(page, 'homework notice');
  await link(page, 'Open my homework').click();
  await playLesson(page);
  await button(page, 'Finish').click();
  await page.getByText('1 of 1 lesson finished').waitFor();
  await photograph(page, 'homework');
  await link(page, /^Practise again/).click();
  await page.locator(COVER).waitFor();
  await link(page, 'Course').click();
  await page.getByText(/^2 of 11 parts finished/).waitFor();
});
