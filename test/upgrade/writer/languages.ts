import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { get } from '../client.ts';
import { committedRecord, hostCourseSite } from '../course-site.ts';
import { CHINESE_LABELS, HomeworkPage, SMALL_LAPTOP } from '../homework-page.ts';
import { button, closeAndReadStorage, field, interrupt, open, withBrowser } from './browser.ts';
import type { Release } from './release.ts';

const LESSON = '05-both-said-yes';

/** Downloads the two lessons of the scenario `translated-lesson` with their translations. */
async function writeTranslatedLessons(release: Release, url: string) {
  for (const [id, language] of [
    ['01-who-may-write', 'zh-Hans'],
    [LESSON, 'de'],
  ]) {
    const file = await (await get(`${url}/api/lessons/${id}?language=${language}`)).text();
    release.save(`translated-lessons/${id}.${language}.json`, file);
  }
}

/** A teacher has translated two lines into French: the draft, the saved file and its homework link. */
async function writeTranslatedDraft(release: Release, browser: Browser, url: string) {
  const page = await open(browser, `${url}/editor/04-one-copy`);
  await page.getByRole('radio', { name: 'Translate' }).check();
  await field(page, 'Add a language, by name or tag').fill('fr');
  await button(page, 'Add').click();
  await page.getByRole('textbox', { name: /^Title / }).fill('Une seule copie');
  await page.getByRole('textbox', { name: /^Question / }).fill('Que lit-on après la coupure ?');
  await page.getByRole('status').filter({ hasText: 'Ready to teach' }).waitFor();
  const download = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  const file = readFileSync(await (await download).path(), 'utf8');
  release.save('teacher-lesson.json', file);
  release.save('browser/drafts.json', { storage: await closeAndReadStorage(page.context()) });
  return JSON.parse(file);
}

/** Links that fix a language: to a slide of a built-in lesson, and to a teacher's own homework. */
async function writeLinks(release: Release, file: object) {
  const { homeworkLink, inLanguage, slideLink } = await release.import(
    'client/src/features/lesson-picker/links.ts',
  );
  const links = {
    slide: inLanguage(slideLink(LESSON, 'writes'), 'zh-Hans'),
    homework: inLanguage(homeworkLink(LESSON), 'zh-Hans'),
    ownHomework: inLanguage(homeworkLink(file), 'fr'),
  };
  release.save('language-links.json', links);
  return links;
}

const playUntilQuestion = (homework: HomeworkPage) =>
  homework.playUntil(() => homework.frame.locator('main[data-kind=question]').isVisible());

/** Homework in Chinese is at its prediction. */
async function writeHomework(release: Release, browser: Browser, link: string) {
  const page = await open(browser, link);
  const homework = new HomeworkPage(page, page, CHINESE_LABELS);
  await playUntilQuestion(homework);
  await interrupt(release, 'translated-homework', link, homework);
}

/** Homework in Chinese is finished and handed in. */
async function writeResult(release: Release, browser: Browser, link: string) {
  const page = await open(browser, link);
  const homework = new HomeworkPage(page, page, CHINESE_LABELS);
  await homework.finish();
  await page.locator('input[autocomplete=name]').fill('Zoë');
  release.save('result.json', readFileSync(await homework.saveResultFile()));
  await page.context().close();
}

/** A package that is fixed to Chinese is at its prediction. */
async function writeScorm(release: Release, browser: Browser) {
  const site = await hostCourseSite((file) =>
    release.run(['export-site', '--scorm', LESSON, '--language', 'zh-Hans', file]),
  );
  try {
    const context = await browser.newContext(SMALL_LAPTOP);
    context.setDefaultTimeout(90_000);
    const homework = await site.launch(context, { core: { student_id: '0012345' } }, CHINESE_LABELS);
    await playUntilQuestion(homework);
    // The page stores its progress in the background.
    await sleep(1000);
    release.save('browser/scorm.json', {
      record: await committedRecord(homework),
      slide: await homework.slide.getAttribute('data-slide'),
      storage: await closeAndReadStorage(context),
    });
  } finally {
    site.close();
  }
}

/** What has a language outside a class: lesson files, drafts, links, homework, results and SCORM data. Since 0.10.0. */
export function writeLanguageFixtures(release: Release): Promise<void> {
  return withBrowser(release, async (browser, url) => {
    await writeTranslatedLessons(release, url);
    const { homework } = await writeLinks(release, await writeTranslatedDraft(release, browser, url));
    await writeHomework(release, browser, url + homework);
    await writeResult(release, browser, url + homework);
    await writeScorm(release, browser);
  });
}
