import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { paste, testProgram } from '../../support/challenge-page.ts';
import { committedRecord, hostCourseSite } from '../course-site.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../homework-page.ts';
import {
  button,
  closeAndReadStorage,
  copyLink,
  field,
  interrupt,
  open,
  withBrowser,
  writeDrafts,
} from './browser.ts';
import type { Release } from './release.ts';

const program = (name: string) =>
  readFileSync(new URL(`../../challenges/programs/${name}.js`, import.meta.url), 'utf8');

export const GOSSIP = program('available-gossip');

const playUntilText = (homework: HomeworkPage, text: string) =>
  homework.playUntil(() => homework.slide.getByText(text).first().isVisible());

/** The prediction is graded, and the last question is open. */
async function writeOwnHomework(release: Release, browser: Browser, link: string) {
  const homework = new HomeworkPage(await open(browser, link));
  await playUntilText(homework, 'The laptop’s name');
  await interrupt(release, 'own-homework', link, homework);
}

/** The student has seen the end of the fork's second branch. */
async function writeForkHomework(release: Release, browser: Browser, link: string) {
  const page = await open(browser, link);
  const homework = new HomeworkPage(page);
  const option = page.getByRole('button', { name: 'Never retry' });
  await homework.playUntil(() => option.isVisible());
  await option.click();
  await playUntilText(homework, 'The second order is never paid.');
  await interrupt(release, 'fork-homework', link, homework);
}

/** One lesson of the course is finished and handed in. In another, a quorum is designed and not yet attacked. */
async function writeCourseHomework(release: Release, browser: Browser, link: string) {
  const page = await open(browser, link);
  const homework = new HomeworkPage(page);
  await button(page, 'Start: Writing on both sides of a partition').click();
  await homework.finish();
  await field(page, 'Your name').fill('Zoë');
  release.save('result.json', readFileSync(await homework.saveResultFile()));
  await button(page, 'Start: Quorums by hand').click();
  await playUntilText(homework, 'Write green to these copies');
  for (const name of [/^n2 red/, /^n4 red/, /^4$/]) await page.getByRole('button', { name }).click();
  await playUntilText(homework, 'Now attack another design');
  await interrupt(release, 'course-homework', link, homework);
}

/** A program that passed and was handed in, and an untested one for another challenge. */
async function writePrograms(release: Release, browser: Browser, url: string) {
  const page = await open(browser, `${url}/challenge/single`);
  await button(page, 'Set as homework').click();
  const link = await page.getByRole('textbox', { name: 'Homework link' }).inputValue();
  await page.goto(link);
  const source = `// Zoë’s node\n${program('single-map')}`;
  await testProgram(page, source);
  await button(page, 'Hand it in').click();
  await page.getByLabel('Your name').fill('Zoë');
  release.save('program-result.json', readFileSync(await new HomeworkPage(page).saveResultFile()));
  await page.goto(`${url}/challenge/available`);
  await paste(page, GOSSIP);
  await sleep(1000);
  release.save('browser/programs.json', {
    link: link.slice(new URL(link).origin.length),
    sources: { single: source, available: GOSSIP },
    storage: await closeAndReadStorage(page.context()),
  });
}

/** In a package of the core course, one lesson is at its last question; then it is finished. */
async function writeScorm(release: Release, browser: Browser) {
  const site = await hostCourseSite((file) => release.run(['export-site', '--scorm', 'core', file]));
  try {
    const context = await browser.newContext(SMALL_LAPTOP);
    context.setDefaultTimeout(90_000);
    const homework = await site.launch(context, { core: { student_id: '0012345' } });
    await homework.frame.getByRole('button', { name: 'Start: Writing on both sides' }).click();
    await playUntilText(homework, 'The laptop’s name');
    await sleep(1000);
    const [{ origin: _origin, ...storage }] = (await context.storageState({ indexedDB: true })).origins;
    const slide = await homework.slide.getAttribute('data-slide');
    const halfway = await committedRecord(homework);
    await homework.finish();
    await homework.frame.getByText('Finished: 1 of 2 right').waitFor();
    release.save('browser/scorm.json', {
      halfway,
      finished: await committedRecord(homework),
      slide,
      storage,
    });
  } finally {
    site.close();
  }
}

/** Uses the release's pages as a teacher and as students: drafts, homework, programs and a SCORM package. */
export async function writeBrowserFixtures(release: Release): Promise<void> {
  await withBrowser(release, async (browser, url) => {
    const ownLink = await writeDrafts(release, browser, url);
    const forkLink = await copyLink(browser, `${url}/lesson/13-press-pay-again`, 'Homework link');
    await writePrograms(release, browser, url);
    await Promise.all([
      writeOwnHomework(release, browser, ownLink),
      writeForkHomework(release, browser, forkLink),
      writeCourseHomework(release, browser, `${url}/solo.html?homework#course=core`),
      writeScorm(release, browser),
    ]);
  });
}
