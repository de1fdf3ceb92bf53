import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Stage } from '../support/browser.ts';
import { recordingsIn } from '../upgrade/class-export.ts';
import { fixturesOf, readJson } from '../upgrade/fixtures.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../upgrade/homework-page.ts';

const FIXTURES = fixturesOf('0.3.2');

const stage = new Stage();

/** Opens a page in a browser profile that holds `storage`. The test fails if the page throws. */
async function open(address: string, storage: object = { localStorage: [] }): Promise<Page> {
  const origin = `http://127.0.0.1:${stage.server.port}`;
  const storageState = { cookies: [], origins: [{ origin, ...storage }] };
  const context = await stage.browser.newContext({ ...SMALL_LAPTOP, storageState });
  const errors: string[] = [];
  context.on('weberror', (error) => errors.push(error.error().message));
  onTestFinished(async () => {
    await context.close();
    expect(errors).toEqual([]);
  });
  const page = await context.newPage();
  await page.goto(origin + address);
  return page;
}

describe('homework begun with version 0.3.2', () => {
  /** Waits until the student is back at this slide and task. */
  async function waitForTask(page: Page, slide: string, task: string | RegExp): Promise<HomeworkPage> {
    const homework = new HomeworkPage(page);
    await homework.slide.and(page.locator(`[data-slide="${slide}"]`)).waitFor();
    await homework.task.filter({ hasText: task }).waitFor();
    return homework;
  }

  test.each([
    ['a built-in lesson', 'lesson-homework.json', 'lessons/05-both-said-yes.json'],
    ['a teacher’s own lesson', 'own-homework.json', 'teacher-lesson.json'],
  ])('the link to %s resumes at the open card, and is finished', async (_, fixture, lessonFile) => {
    const saved = readJson(FIXTURES, 'browser', fixture);
    const { id, words } = readJson(FIXTURES, lessonFile);
    const page = await open(saved.link, saved.storage);
    const homework = await waitForTask(page, saved.slide, saved.task);
    await homework.finish();
    await page.getByLabel('Your name').fill('Ada');
    const result = readJson(await homework.saveResultFile());
    const questions = [
      { text: words.question, answer: 'Green everywhere', isRight: false },
      { text: words.apply.question, answer: 'The laptop’s name', isRight: true },
    ];
    expect(result.lessons).toMatchObject([{ id, title: words.title, isFinished: true, questions }]);
  });

  test('the link to a course keeps its finished lesson, and resumes Box office at the open decision', async () => {
    const saved = readJson(FIXTURES, 'browser/course-homework.json');
    const earlier = readJson(FIXTURES, 'result.json');
    const page = await open(saved.link, saved.storage);
    await page.getByText('Finished: 1 of 2 right').waitFor();
    await page.getByRole('button', { name: /^Continue: / }).click();
    // It was begun with a phone for each node, and the student keeps them all.
    const homework = await waitForTask(page, saved.slide, 'Ada wants seat 6A.');
    await homework.task.getByRole('button', { name: 'Refuse' }).click();
    await homework.task.filter({ hasText: 'Ben wants seat 6B.' }).waitFor();
    await page.getByText('You are n2').waitFor();
    await page.getByRole('button', { name: 'My results' }).click();
    expect(readJson(await homework.saveResultFile())).toMatchObject({
      name: earlier.name,
      browser: earlier.browser,
      lessons: [{ id: '31-box-office', isFinished: false }, ...earlier.lessons],
    });
  });
});

test('the editor lists the drafts of version 0.3.2, and opens each one whole', async () => {
  const { storage } = readJson(FIXTURES, 'browser/drafts.json');
  const drafts = storage.localStorage.map(({ value }) => JSON.parse(value));
  const page = await open('/editor', storage);
  for (const [title, status] of [
    ['Zwei Wahrheiten: café edition', 'Ready to teach'],
    ['One copy, unfinished', 'Step 1 (value)'],
  ]) {
    await page.getByRole('link', { name: title }).click();
    await page.getByRole('status').filter({ hasText: status }).waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file' }).click();
    const file = readJson(await (await download).path());
    expect(file).toMatchObject(drafts.find(({ words }) => words.title === title));
    await page.getByRole('link', { name: 'All drafts' }).click();
  }
});

test('the results page shows the marks in a result file of version 0.3.2', async () => {
  const page = await open('/solo.html?results');
  await page.getByLabel('Choose files').setInputFiles(path.join(FIXTURES, 'result.json'));
  const name = /^Zoë 1 1 of 2 Wrong Green everywhere Right The laptop’s name/;
  await page.getByRole('row', { name }).waitFor();
});

test('a recording from a class export by version 0.3.2 plays in the replay', async () => {
  const [[name, content]] = recordingsIn(readFileSync(path.join(FIXTURES, 'export/class.zip')));
  const page = await open('/recordings');
  const file = { name: path.basename(name), mimeType: 'application/x-ndjson', buffer: Buffer.from(content) };
  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByText('All recorded digests match.').waitFor();
});
