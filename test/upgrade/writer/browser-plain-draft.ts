import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { PracticePage } from '../../support/practice-page.ts';
import { electionLesson } from '../../teaching/plain-lesson.ts';
import { committedRecord, hostCourseSite } from '../course-site.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../homework-page.ts';
import { button, closeAndReadStorage, field, open, withBrowser } from './browser.ts';
import type { Release } from './release.ts';

const SKILL_HOMEWORK = '/solo.html?homework#skills=quorum-size,cart';

/** A teacher has added both kinds of plain slide and saved the file. More nodes have then outdated some words. */
async function writePlainDraft(release: Release, browser: Browser, url: string) {
  const page = await open(browser, `${url}/editor`);
  const waitForStatus = (text: string) => page.getByRole('status').filter({ hasText: text }).waitFor();
  const buffer = Buffer.from(JSON.stringify(electionLesson()));
  await field(page, 'Lesson file').setInputFiles({
    name: 'election.json',
    mimeType: 'application/json',
    buffer,
  });
  for (const [after, kind, caption] of [
    ['Five nodes', 'Keep the picture', 'Who has grey?'],
    ['Group B holds', 'Text alone', 'Watch for two things.'],
  ]) {
    await waitForStatus('Ready to teach');
    await page.getByRole('navigation', { name: 'Slides' }).getByRole('button', { name: after }).click();
    await button(page, 'Add a slide').click();
    await page.getByRole('dialog').getByRole('button', { name: kind }).click();
    await field(page, 'Caption').fill(caption);
  }
  await field(page, 'Text under the caption (optional)').fill('• votes\n• terms');
  await waitForStatus('Ready to teach');
  const download = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  release.save('plain-lesson.json', readFileSync(await (await download).path()));

  await page.getByRole('radio', { name: 'The experiment' }).check();
  await field(page, 'Nodes').selectOption({ label: '7' });
  await button(page, '1 Yes').click();
  await waitForStatus('slides to reread');
  release.save('browser/plain-draft.json', { storage: await closeAndReadStorage(page.context()) });
}

/** A learner has an open case at level 3, and has answered the first case of a mix, which has cases of every skill. */
async function writePractice(release: Release, browser: Browser, url: string) {
  const page = await open(browser, `${url}/solo.html#practice=quorum-size`);
  const practice = new PracticePage(page);
  await practice.press('Try a case');
  await practice.answer('quorum-size', true, true);
  await practice.press('Next case');

  await page.goto(`${url}/solo.html#practice`);
  await page.getByText('Mix all skills, as in an exam').click();
  await page.locator('main input').first().check();
  await practice.press('Check');
  await page.locator('[data-feedback]').waitFor();
  release.save('browser/practice.json', { storage: await closeAndReadStorage(page.context()) });
}

/** Of two skills, one is finished and the other has an answered case. The student has saved a result file. */
async function writeSkillHomework(release: Release, browser: Browser, url: string) {
  const page = await open(browser, url + SKILL_HOMEWORK);
  const practice = new PracticePage(page);
  await practice.press('Start: How large a quorum?');
  await practice.press('Try a case');
  await practice.answer('quorum-size', true, true, true, true);
  await practice.press('Next skill');
  await practice.press('Try a case');
  await practice.answer('cart', true);
  await page.goBack();
  await page.goBack();
  await page.getByLabel('Your name').fill('Zoë');
  release.save('skill-result.json', readFileSync(await new HomeworkPage(page).saveResultFile()));
  const storage = await closeAndReadStorage(page.context());
  release.save('browser/skill-homework.json', { link: SKILL_HOMEWORK, storage });
}

/** What a course site keeps of a skill at level 3. */
async function writeSkillScorm(release: Release, browser: Browser) {
  const site = await hostCourseSite((file) =>
    release.run(['export-site', '--scorm-skills', 'quorum-size', file]),
  );
  try {
    const context = await browser.newContext(SMALL_LAPTOP);
    const homework = await site.launch(context, { core: { student_id: '0012345' } });
    const practice = new PracticePage(homework.page, homework.frame);
    await practice.press(/^Start/);
    await practice.press('Try a case');
    await practice.answer('quorum-size', true, true);
    await homework.page.waitForFunction('window.committed?.includes(",U,,3,2")');
    release.save('browser/skill-scorm.json', { record: await committedRecord(homework) });
    await context.close();
  } finally {
    site.close();
  }
}

/** What browsers store, and save as files, for plain slides and practice. */
export function writePlainDraftFixtures(release: Release): Promise<void> {
  return withBrowser(release, async (browser, url) => {
    await writePlainDraft(release, browser, url);
    await writePractice(release, browser, url);
    await writeSkillHomework(release, browser, url);
    await writeSkillScorm(release, browser);
  });
}
