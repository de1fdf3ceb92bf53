import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { loadLessonFile } from '#shared/lessons/load.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { hostExportedSite, type StaticHost } from '../support/static-host.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

/** The lesson of `npm run bench -- solo`. */
const LESSON = '05-both-said-yes';
const DOWNLOAD_MAX_KB = 1150;
const ASSETS = 'dist/client/assets';

const stage = new SteppedStage();
let site: StaticHost;

beforeAll(async () => void (site = await hostExportedSite()));
afterAll(() => site.close());

const read = (file: string) => readFileSync(path.join(ASSETS, file), 'utf8');

async function openHomework(fragment: string) {
  const page = await stage.newPage(PHONE);
  site.sent.length = 0;
  await page.goto(`${site.url}solo.html?homework${fragment}`);
  return new HomeworkPage(page);
}

function sentFiles(pattern: RegExp): string[] {
  return site.sent.map((file) => path.basename(file.path)).filter((name) => pattern.test(name));
}

test(`homework downloads at most ${DOWNLOAD_MAX_KB} kB, with no other lesson and no system that it does not run`, async () => {
  const homework = await openHomework(`#open=${LESSON}`);
  await homework.playUntil(() => homework.task.isVisible());

  const kilobytes = site.sent.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;
  expect(kilobytes, JSON.stringify(site.sent, null, 1)).toBeLessThanOrEqual(DOWNLOAD_MAX_KB);
  const scripts = sentFiles(/\.js$/)
    .filter((name) => name !== 'retry-start.js')
    .map(read)
    .join('');
  const questionOf = async (id: string) => (await loadLessonFile(id)).words.question;
  expect(scripts.includes(await questionOf(LESSON))).toBe(true);
  expect(scripts.includes(await questionOf('16-redis-neither'))).toBe(false);
  const lesson = JSON.stringify(await loadLessonFile(LESSON));
  const realSystems = SYSTEMS.filter(({ family }) => family !== 'textbook');
  const downloaded = realSystems.filter(({ summary }) => scripts.includes(summary));
  expect(downloaded.map(({ id }) => id)).toEqual(
    realSystems.map(({ id }) => id).filter((id) => lesson.includes(`"system":"${id}"`)),
  );
});

test('the page loads the lesson and its system without waiting for the worker', async () => {
  const page = await stage.newPage(PHONE);
  const worker = Promise.withResolvers<void>();
  await page.route('**/worker-*.js', (route) => worker.promise.then(() => route.continue()));
  const files = [`**/lesson-${LESSON}-*.js`, '**/last-write-wins-*.js'];
  const responses = files.map((file) => page.waitForResponse(file));
  await page.goto(`${site.url}solo.html?homework#open=${LESSON}`);
  await Promise.all(responses);
  worker.resolve();
  await new HomeworkPage(page).slide.waitFor();
  // The worker can use the page's download only if both bundles give the lesson the same file.
  const lessonFiles = readdirSync(ASSETS).filter((name) => name.startsWith(`lesson-${LESSON}-`));
  expect(lessonFiles.filter((name) => name.endsWith('.js'))).toHaveLength(1);
});

test('translated homework downloads the translation of its own lesson only', async () => {
  const homework = await openHomework(`#lang=de&open=${LESSON}`);
  await homework.slide.waitFor();
  expect(sentFiles(/^built-in-lessons/)).toEqual([expect.stringContaining(`de.${LESSON}`)]);
});

test.each([
  ['its file', `**/lesson-${LESSON}*`],
  ['the worker', '**/worker-*.js'],
])(
  'a lesson starts without a reload once %s arrives, and the results are within reach meanwhile',
  async (_, file) => {
    const page = await stage.newPage(PHONE);
    let loads = 0;
    page.on('load', () => void loads++);
    await page.route(file, (route) => route.abort());
    await page.goto(`${site.url}solo.html?homework#open=${LESSON}`);
    const problem = page.getByRole('heading', { name: 'Couldn’t download the lesson' });
    await problem.waitFor();
    await page.getByRole('button', { name: 'My results' }).click();
    await page.getByText('0 of 1 lesson finished').waitFor();
    await page.getByRole('button', { name: /^(Start|Continue)/ }).click();
    await problem.waitFor();
    await page.unrouteAll();
    await new HomeworkPage(page).slide.waitFor();
    expect(loads).toBe(1);
  },
);

test('a lesson starts once the screens of homework arrive', async () => {
  const page = await stage.newPage(PHONE);
  await page.route('**/homework-*.js', (route) => route.abort());
  await page.goto(`${site.url}solo.html?homework#open=${LESSON}`);
  await page.getByRole('heading', { name: 'Couldn’t download the lesson' }).waitFor();
  await page.unrouteAll();
  await new HomeworkPage(page).slide.waitFor();
});

test('a lesson whose translation is lost once still starts', async () => {
  const page = await stage.newPage(PHONE);
  await page.route('**/built-in-lessons-de.*', (route) => route.abort(), { times: 1 });
  await page.goto(`${site.url}solo.html?homework#lang=de&open=${LESSON}`);
  await new HomeworkPage(page).slide.waitFor();
  // The worker logs the request that failed.
  expect(stage.takeErrors().length).toBeLessThanOrEqual(1);
});

test('a lesson file with an unknown system is told all systems, in their order', async () => {
  const file = await loadLessonFile(LESSON);
  const { page } = await openHomework(fileFragment({ ...file, script: { ...file.script, system: 'paxos' } }));
  await expect.poll(() => page.locator('body').innerText()).toContain(SYSTEMS.map(({ id }) => id).join(', '));
});

test('no script imports the worker’s own, which WebKit would run a second time', async () => {
  const homework = await openHomework(`#open=${LESSON}`);
  await homework.slide.waitFor();
  const worker = path.basename(homework.page.workers()[0].url());
  const scripts = readdirSync(ASSETS).filter((name) => name.endsWith('.js'));
  expect(scripts.filter((name) => read(name).includes(`from"./${worker}"`))).toEqual([]);
  expect(read(worker)).toContain('from"./service-');
});
