import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();
const button = (root: Page | Locator, name: string | RegExp) =>
  root.getByRole('button', { name, exact: true });

const exported = (points: string): Buffer =>
  Buffer.from(
    '\uFEFF"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"CAP [Total Pts: 5 Score] |2"\r\n' +
      `"Fernández"\t"María"\t"mfo"\t"0012345"\t"${points}"\r\n` +
      (points === '' ? '"Park"\t"Cleo"\t"cleo"\t"0012347"\t""\r\n' : ''),
    'utf16le',
  );

test('a student’s ID takes their mark into the gradebook of a course site', async () => {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 3 });
  const { code, secret } = opened.room;
  const phone = await opened.page(`/j/${code}`);
  await phone.getByLabel('Your name').fill('María');
  await phone.getByText('Add a student ID').click();
  await phone.getByLabel('Student ID or email').fill('0012354');
  await button(phone, 'Join').click();
  await button(phone, 'Menu').click();
  const id = phone.getByRole('dialog').getByLabel('Student ID or email');
  await expect.poll(() => id.inputValue()).toBe('0012354');
  await id.fill('12345');
  await id.press('Enter');
  await phone.getByText('Saved 12345.').waitFor();
  await phone.keyboard.press('Escape');

  const teacher = await connectInstructor(opened.origin, code, secret);
  const cue = (given: object) => teacher.request('cue', { ref: newRef(), cue: given } as never);
  const choices = [
    { text: 'No split brain', when: { split: false } },
    { text: 'Two leaders', when: { split: true } },
  ];
  await cue({ kind: 'ask', question: { text: 'What happens?', choices } });
  await button(phone, /No split brain/).click();
  await expect.poll(() => teacher.all('question').at(-1)?.question?.answered.count).toBe(1);
  await cue({ kind: 'close' });
  await cue({ kind: 'grade' });
  await phone.close();

  const page = await opened.classPage('overview');
  await page.getByRole('link', { name: 'Marks' }).click();
  await page.getByRole('row', { name: /^María 1 yes right/ }).waitFor();
  await button(page, 'Fill a course gradebook').click();
  const choose = (name: string, buffer: Buffer) =>
    page.getByLabel('Exported gradebook').setInputFiles({ name, mimeType: 'text/csv', buffer });
  // Node.js decodes these code pages differently. test/client/course-gradebook-form.test.ts has the rest of the form.
  await choose('older.csv', Buffer.from('Name,ID,CAP [5]\n\xC0\xEE\xCB\xC4,12345,\n', 'latin1'));
  await page.getByRole('alert').getByText('its encoding is a guess').waitFor();
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await page.getByLabel('Text encoding').selectOption('gb18030');
  await page.getByText('Names in this encoding: 李四').waitFor();
  await page
    .getByRole('table', { name: /^Check this grade/ })
    .getByText('李四')
    .waitFor();
  const unmatched = page.getByRole('table', { name: /^In the file, but not matched/ });
  await choose('western.csv', Buffer.from('Name,ID,CAP [5]\nO\x92Brien,7,\n\x8Aimon,8,\n', 'latin1'));
  await expect.poll(() => page.getByLabel('Text encoding').inputValue()).toBe('windows-1252');
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await expect.poll(() => unmatched.innerText()).toMatch(/O’Brien.*Šimon/s);
  await choose('korean.csv', Buffer.from('Name,ID,CAP [5]\n\xB1\xE8\x8C\x63,7,\n', 'latin1'));
  await page.getByLabel('Text encoding').selectOption('euc-kr');
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await unmatched.getByText('김똠').waitFor();
  await choose('grades.xls', exported(''));
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await unmatched.getByText('Park Cleo').waitFor();
  await expectAccessible(page);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Save the filled file').click(),
  ]);
  expect(download.suggestedFilename()).toBe('grades-filled.xls');
  expect(readFileSync(await download.path())).toEqual(exported('5'));
});
