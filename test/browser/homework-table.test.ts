import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { t as caseText } from '#client/src/features/practice/case/messages.ts';
import { homeworkLink } from '#client/src/features/lesson-picker/links.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { english } from '#shared/lessons/english/index.ts';
import { expectAccessible } from '../support/axe.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { PracticePage } from '../support/practice-page.ts';
import { HomeworkPage, SMALL_LAPTOP } from '../upgrade/homework-page.ts';

const LESSON = '01-who-may-write';
const WORDS = english[LESSON];
/** The prediction's right answer. A player who is left alone takes the first choice, which is wrong. */
const RIGHT_CHOICE = 1;

const stage = new SteppedStage();
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function setHomework(teacher: Page): Promise<string> {
  await teacher.goto(`http://127.0.0.1:${stage.server.port}/lessons?homework=${LESSON}`);
  await teacher.getByRole('dialog').getByRole('checkbox').first().check();
  const link = teacher.getByRole('dialog').getByRole('textbox', { name: 'Homework link' });
  await expect.poll(() => link.inputValue()).toContain('skills=who-can-write');
  return link.inputValue();
}

/** Opens the homework in a browser of its own, and answers the first of the lesson's two questions. */
async function begin(link: string, choice: number): Promise<HomeworkPage> {
  const page = await stage.newPage(SMALL_LAPTOP);
  const player = new HomeworkPage(page);
  await page.goto(link);
  await button(page, `Start: ${WORDS.title}`).click();
  const choices = page.getByRole('group', { name: 'Your answer' }).getByRole('button');
  await player.playUntil(() => choices.first().isVisible());
  await choices.nth(choice).click();
  await choices.and(page.getByRole('button', { pressed: true })).waitFor();
  await player.playUntil(() => page.getByText(WORDS.apply.question).first().isVisible());
  return player;
}

async function handIn(player: HomeworkPage, name: string, id: string): Promise<string> {
  await player.page.getByLabel('Your name').fill(name);
  await player.page.getByLabel('Student ID').fill(id);
  return player.saveResultFile();
}

test('a lesson and its skill, handed in from two browsers and half-finished, give one row for each student', async () => {
  const teacher = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const link = await setHomework(teacher);

  // Ada gets the prediction wrong on her phone, and stops. Then she corrects her name.
  const phone = await begin(link, 0);
  await button(phone.page, 'My results').click();
  const files = [await handIn(phone, 'Aad', '1001'), await handIn(phone, 'Ada', '1001')];
  await phone.page.goto(new URL('/', link).href);
  await phone.page.getByText('0 of 2 parts finished').waitFor();
  await phone.page.getByRole('link', { name: `Open: ${WORDS.title}` }).click();
  await button(phone.page, `Continue: ${WORDS.title}`).waitFor();
  await phone.page.close();

  // On her laptop she gets it right, gets the second question wrong, and finishes the skill.
  const laptop = await begin(link, RIGHT_CHOICE);
  await laptop.playUntil(() => button(laptop.page, 'Finish').isVisible());
  await button(laptop.page, 'Next part').click();
  const practice = new PracticePage(laptop.page);
  await practice.press(caseText('tryCase'));
  await practice.answer('who-can-write', true, true, true, true);
  await practice.press('My results');
  await laptop.page.getByText('2 of 2 parts finished').waitFor();
  await laptop.page.getByText('Finished: 1 of 2 right').waitFor();
  files.push(await handIn(laptop, 'Ada Byron', '1001'));
  await laptop.page.goto(await setHomework(teacher));
  await laptop.page.getByText('0 of 2 parts finished').waitFor();
  await laptop.page.close();

  // Ben gets the prediction right, and stops.
  const ben = await begin(link, RIGHT_CHOICE);
  await button(ben.page, 'My results').click();
  const bensFile = await handIn(ben, 'Ben', '1002');
  await ben.page.close();

  await teacher.goto(new URL('/solo.html#results', link).href);
  const bensRow = teacher.getByRole('row', { name: /^Ben 1002 0 1 of 2 Started Right/ });
  await teacher.getByLabel('Choose files').setInputFiles(bensFile);
  await bensRow.waitFor();
  await teacher.getByLabel('Choose files').setInputFiles(files);
  await teacher.getByText('2 students from 4 files').waitFor();
  await teacher
    .getByRole('row', { name: /^Ada Byron Check 1001 .* 2 0 of 2 Finished Finished Level 4, 4 cases/ })
    .waitFor();
  await expectAccessible(teacher);
  await teacher.getByRole('radio', { name: /^Right/ }).check();
  await teacher.getByRole('row', { name: /^Ada Byron 1001 .* 2 1 of 2 Finished/ }).waitFor();
  await bensRow.waitFor();

  const download = teacher.waitForEvent('download');
  await button(teacher, 'Save as CSV').click();
  const [, ...rows] = readFileSync(await (await download).path(), 'utf8')
    .trim()
    .split('\r\n');
  expect(rows.map((row) => row.replaceAll('"', '').split(',').slice(0, 4))).toEqual([
    ['Ada Byron', '2', '1', '2'],
    ['Ben', '0', '1', '2'],
  ]);
}, 180_000);

test('a student who stops before the result hands in both answers, and the table of the longest lesson fits a laptop', async () => {
  const origin = `http://127.0.0.1:${stage.server.port}`;
  const page = await stage.newPage(SMALL_LAPTOP);
  const player = new HomeworkPage(page);
  await page.goto(origin + homeworkLink('40-weaker-promises'));
  await button(page, 'Start').waitFor();
  await player.playUntil(async () => Number(await player.slide.getAttribute('data-slide')) >= 6);
  await button(page, 'My results').click();
  const file = await handIn(player, 'Ada', '1001');
  const early = JSON.parse(readFileSync(file, 'utf8'));
  expect(early.lessons[0].questions).toMatchObject([
    { answer: expect.any(String), isRight: expect.any(Boolean) },
    { answer: expect.any(String), isRight: expect.any(Boolean) },
  ]);

  const longest = LESSON_SUMMARIES.toSorted((a, b) => b.questionCount - a.questionCount)[0];
  const questions = Array.from({ length: longest.questionCount }, (_, index) => ({
    ...early.lessons[0].questions[index % 2],
    ...(index === 0 && { isRight: null }),
    text: `${index + 1}. ${WORDS.question}`,
  }));
  const lessons = [{ id: longest.id, title: longest.title, isFinished: false, questions }];
  const buffer = Buffer.from(JSON.stringify({ ...early, name: 'Maria Fernandez-Ortega', lessons }));
  const teacher = await stage.newPage({ viewport: { width: 1280, height: 720 } });
  await teacher.goto(`${origin}/solo.html#results`);
  await teacher
    .getByLabel('Choose files')
    .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  const table = teacher.getByRole('region', { name: 'Results by student' });
  await table.getByText('Not graded').first().waitFor();
  await expect.poll(() => table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});
