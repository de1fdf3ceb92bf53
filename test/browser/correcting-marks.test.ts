import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();
const button = (root: Page | Locator, name: string | RegExp) =>
  root.getByRole('button', { name, exact: true });

/** The first question has the wrong key. Ben answers the last one on another phone, as Badger. */
const QUESTIONS = [
  { text: 'Which side can write?', choices: ['Three nodes', 'Two nodes'], key: 1, Ada: 0, Ben: 0, Cleo: 1 },
  { text: 'Is this fair?', choices: ['Yes', 'No'], key: 0, Ada: 0, Ben: 1, Cleo: 0 },
  { text: 'What is a majority of five?', choices: ['Two', 'Three'], key: 1, Ada: 1, Badger: 1, Cleo: 0 },
];

async function teach() {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 4 });
  const { origin, room } = opened;
  const teacher = await connectInstructor(origin, room.code, room.secret);
  const cue = async (given: object) =>
    expect(await teacher.request('cue', { ref: newRef(), cue: given } as never)).toMatchObject({ ok: true });
  const seats = {};
  for (const name of ['Ada', 'Ben', 'Cleo', 'Badger']) seats[name] = await join(origin, room.code, name);
  for (const [index, { text, choices, key, ...votes }] of QUESTIONS.entries()) {
    await cue({ kind: 'ask', question: { text, choices: choices.map((choice) => ({ text: choice })) }, key });
    for (const [name, choice] of Object.entries(votes))
      await seats[name].line.request('answer', { question: index + 1, choice });
    await cue({ kind: 'reveal' });
  }
  await cue({ kind: 'dismiss' });
  return { opened, seats };
}

/** Each student's name, total, and 1 or 0 for each answer. */
async function rowsOn(page: Page): Promise<string[]> {
  const rows = await page.getByRole('region', { name: 'Marks' }).locator('tbody tr').allTextContents();
  const short = { right: '1', wrong: '0', 'no answer': '.', yes: '' };
  return rows.map((row) =>
    row
      .replace(/right|wrong|no answer|yes/g, (word) => ` ${short[word]} `)
      .replace(/(?<=[a-z])(?=\d)|\s+/g, ' ')
      .trim(),
  );
}

async function rowsInFile(page: Page): Promise<string[]> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download (CSV)').click(),
  ]);
  const lines = readFileSync(await download.path(), 'utf8')
    .trim()
    .split('\r\n');
  const [head, ...rows] = lines.map((line) => JSON.parse(`[${line}]`) as string[]);
  const answers = head.flatMap((title, i) => (/^Question \d/.test(title) ? i : []));
  const total = head.indexOf('Total');
  return rows.map((row) => [row[0], row[total], ...answers.map((i) => row[i] || '.')].join(' '));
}

test('a teacher corrects a key, leaves a question out and combines rows, and the file and a phone agree', async () => {
  const { opened, seats } = await teach();
  const page = await opened.classPage('marks');
  const panel = page.getByRole('dialog');
  const expectRows = (...rows: string[]) => expect.poll(() => rowsOn(page)).toEqual(rows);
  await expectRows('Ada 2 0 1 1', 'Badger 1 . . 1', 'Ben 0 0 0 .', 'Cleo 2 1 1 0');

  await button(page, /^Question 1 /).press('Enter');
  await panel.getByLabel('Two nodes').press('Space');
  await panel.getByLabel('Three nodes').press('Space');
  await panel.getByText('2 students gained a point, and 1 lost one.').waitFor();
  await expectRows('Ada 3 1 1 1', 'Badger 1 . . 1', 'Ben 1 1 0 .', 'Cleo 1 0 1 0');
  await expectAccessible(page);

  await button(page, /^Question 2 /).click();
  await panel.getByLabel('Count this question').uncheck();
  await page.getByRole('columnheader', { name: 'Total of 2' }).waitFor();
  await page.keyboard.press('Escape');
  await expect.poll(() => page.locator(':focus').textContent()).toContain('Question 2');

  await button(page, 'Ben').click();
  await button(panel, 'Combine with another row').click();
  await panel.getByRole('combobox').selectOption({ label: 'Badger' });
  await button(panel, 'Combine').click();
  await panel.getByText('You combined rows.').waitFor();
  const corrected = ['Ada 2 1 1 1', 'Ben 2 1 0 1', 'Cleo 0 0 1 0'];
  await expectRows(...corrected);
  await expect.poll(() => rowsInFile(page)).toEqual(corrected);

  const phone = await opened.moveToPhone(seats['Ada']);
  await button(phone, 'Menu').click();
  await button(phone.getByRole('dialog'), 'My class').click();
  await phone.getByText('Your answers: 2 of 2 right').waitFor();
  await phone.getByText('“Is this fair?” Your teacher left this question out of the marks.').waitFor();

  // On a phone, the panel is the whole screen.
  await page.setViewportSize({ width: 320, height: 568 });
  await expect.poll(() => panel.boundingBox()).toEqual({ x: 0, y: 0, width: 320, height: 568 });
  await expectAccessible(page);
  await button(panel, 'Undo').click();
  await panel.getByText('1 of 2 points').waitFor();
  await expect.poll(() => page.locator(':focus').textContent()).toBe('Ben');
  await page.reload();
  await button(page, /^Question 1 /).click();
  await button(panel, 'Undo').click();
  await button(panel, 'Undo').waitFor({ state: 'hidden' });
  await button(panel, 'Close').click();
  const undone = ['Ada 1 0 1 1', 'Badger 1 . . 1', 'Ben 0 0 0 .', 'Cleo 1 1 1 0'];
  await expectRows(...undone);
  await expect.poll(() => rowsInFile(page)).toEqual(undone);
});

test('a teacher gives points with a private note, and the file, an open phone and the heading follow', async () => {
  const { opened, seats } = await teach();
  const phone = await opened.moveToPhone(seats['Ben']);
  await button(phone, 'Menu').click();
  await button(phone.getByRole('dialog'), 'My class').click();
  await phone.getByText('Your answers: 0 of 3 right').waitFor();

  const page = await opened.classPage('marks');
  const panel = page.getByRole('dialog');
  await button(page, 'Ben').click();
  await button(panel, 'Give the point').last().click();
  await page.keyboard.type('His phone died');
  await page.keyboard.press('Enter');
  await panel.getByText('His phone died').waitFor();
  await button(panel, 'Give this meeting’s points').click();
  await page.keyboard.press('Enter');
  await panel.getByText('3 of 3 points').waitFor();
  await expectAccessible(page);
  await expect.poll(() => rowsInFile(page)).toContain('Ben 3 1 1 1');

  await phone.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await phone.getByText('Your points: 3 of 3').waitFor();
  await expect.poll(() => phone.content()).not.toContain('phone died');

  await button(panel, 'Undo').first().click();
  await panel.getByText('1 of 3 points').waitFor();
  await page.getByText(/4\sstudents/).waitFor();
  await button(panel, 'Combine with another row').click();
  await panel.getByRole('combobox').selectOption({ label: 'Badger' });
  await button(panel, 'Combine').click();
  await page.getByText(/3\sstudents/).waitFor();
  await panel.getByText('1 of 3 points').waitFor();
});
