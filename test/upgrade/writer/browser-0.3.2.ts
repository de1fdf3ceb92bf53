import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { HomeworkPage } from '../homework-page.ts';
import {
  button,
  copyLink,
  field,
  interrupt,
  open,
  withBrowser,
  writeDrafts,
  writeLessonHomework,
} from './browser.ts';
import type { Release } from './release.ts';

/** One lesson of the course is finished and handed in, and Box office is in its last round. */
async function writeCourseHomework(release: Release, browser: Browser, link: string) {
  const page = await open(browser, link);
  const homework = new HomeworkPage(page);
  await button(page, 'Start: Writing on both sides of a partition').click();
  await homework.finish();
  await field(page, 'Your name').fill('Zoë');
  release.save('result.json', readFileSync(await homework.saveResultFile()));
  await button(page, 'Start: Box office: you are the node').click();
  await homework.playUntilTask('Round 3: a different fault');
  await interrupt(release, 'course-homework', link, homework);
}

/** Uses the release's pages as a teacher and as students: editor drafts, homework and a result file. */
export async function writeBrowserFixtures(release: Release): Promise<void> {
  await withBrowser(release, async (browser, url) => {
    const ownLink = await writeDrafts(release, browser, url);
    const lessonLink = await copyLink(browser, `${url}/lesson/05-both-said-yes`, 'Homework link');
    const courseLink = await copyLink(browser, url, 'Homework link for this course', 'One evening');
    await Promise.all([
      writeLessonHomework(release, browser, 'own-homework', ownLink),
      writeLessonHomework(release, browser, 'lesson-homework', lessonLink),
      writeCourseHomework(release, browser, courseLink),
    ]);
  });
}
