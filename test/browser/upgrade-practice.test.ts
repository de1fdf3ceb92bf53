import path from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import { t as caseText } from '#client/src/features/practice/case/messages.ts';
import { exportSkillsScorm } from '#server/cli/support/scorm-export.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { readFixture } from '../support/fixture-files.ts';
import { PracticePage } from '../support/practice-page.ts';
import { committedRecord, hostCourseSite } from '../upgrade/course-site.ts';
import { fixturesOf, readJson, releasesSince } from '../upgrade/fixtures.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../upgrade/homework-page.ts';
import { profileWith } from '../upgrade/stored-profile.ts';

const stage = new SteppedStage();

async function open(address: string, storage?: object): Promise<Page> {
  const origin = `http://127.0.0.1:${stage.server.port}`;
  const page = await stage.newPage(profileWith(origin, storage));
  await page.goto(origin + address);
  return page;
}

const practiceIn = ({ localStorage }, subject: string) =>
  JSON.parse(localStorage.find(({ name }) => name.endsWith(`:practice:${subject}`)).value);

async function storedPractice(page: Page, subject: string) {
  return practiceIn((await page.context().storageState()).origins[0], subject);
}

describe.each(releasesSince('1.2.0'))('practice that was begun with version %s', (version) => {
  const FIXTURES = fixturesOf(version);

  test('a half-finished skill resumes at its open case, and takes two more right answers', async () => {
    const { storage } = readJson(FIXTURES, 'browser/practice.json');
    const page = await open('/solo.html#practice=quorum-size', storage);
    const practice = new PracticePage(page);
    await practice.answer('quorum-size', true);
    await expect
      .poll(() => storedPractice(page, 'quorum-size'))
      .toMatchObject({ open: practiceIn(storage, 'quorum-size').open, level: 4, isFinished: false });
    await practice.press(caseText('next'));
    await practice.answer('quorum-size', true);
    await expect
      .poll(() => storedPractice(page, 'quorum-size'))
      .toMatchObject({ isFinished: true, cases: 4, right: 4 });
  });

  test('a mix keeps its first answer and its cases of every skill', async () => {
    const { storage } = readJson(FIXTURES, 'browser/practice.json');
    const page = await open('/solo.html#practice', storage);
    await page.getByText('Continue the mix of all skills').click();
    await page.locator('[data-feedback]').waitFor();
    await new PracticePage(page).press(caseText('next'));
    await page.getByText('Case 2 of 10').waitFor();
    await expect
      .poll(() => storedPractice(page, 'mix'))
      .toMatchObject({ cases: practiceIn(storage, 'mix').cases, position: 1 });
  });

  test('homework keeps its finished skill, and finishes the other', async () => {
    const { link, storage } = readJson(FIXTURES, 'browser/skill-homework.json');
    const { name, browser, lessons } = readJson(FIXTURES, 'skill-result.json');
    const page = await open(link, storage);
    const practice = new PracticePage(page);
    await page.getByText('1 of 2 skills finished').waitFor();
    await practice.press('Continue: What is in the cart?');
    await practice.press(caseText('next'));
    await practice.answer('cart', true, true, true);
    await page.goBack();
    await page.getByText('2 of 2 skills finished').waitFor();
    expect(readJson(await new HomeworkPage(page).saveResultFile())).toMatchObject({
      name,
      browser,
      lessons: [lessons[0], { id: 'skill:cart', isFinished: true, practice: { level: 4, cases: 4 } }],
    });
  });

  test('the results page shows a result file’s levels and cases', async () => {
    const buffer = readFixture(path.join(FIXTURES, 'skill-result.json'));
    const page = await open('/solo.html?results');
    const file = { name: 'result.json', mimeType: 'application/json', buffer };
    await page.getByLabel('Choose files').setInputFiles(file);
    await expect
      .poll(() => page.getByRole('row', { name: /^Zoë/ }).innerText())
      .toMatch(/Started\s+Level 2, 1 case\s+Finished\s+Level 4, 4 cases/);
  });

  test('a new SCORM package resumes the level from the suspend data alone', async () => {
    const { record } = readJson(FIXTURES, 'browser/skill-scorm.json');
    const site = await hostCourseSite((file) => exportSkillsScorm('dist/client', 'quorum-size', file));
    onTestFinished(() => site.close());
    const homework = await site.launch(await stage.browser.newContext(SMALL_LAPTOP), record);
    const practice = new PracticePage(homework.page, homework.frame);
    await practice.press(/^Continue/);
    await practice.answer('quorum-size', true, true);
    await expect
      .poll(() => committedRecord(homework))
      .toMatchObject({
        suspend_data: expect.stringMatching(/,4,4$/),
        core: { lesson_status: 'completed' },
      });
  });
});
