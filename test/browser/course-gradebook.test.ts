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
  const { code, secret, consoleUrl } = opened.room;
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

  const page = await opened.page(consoleUrl, { viewport: { width: 1366, height: 768 } });
  await page.waitForURL((url) => url.hash === '');
  await page.goto(`${opened.origin}/recordings?class=${opened.room.id}`);
  await page.getByRole('link', { name: 'Marks' }).click();
  await page.getByRole('row', { name: /^María 12345 / }).waitFor();
  await button(page, 'Fill a course gradebook').click();
  const choose = (name: string, buffer: Buffer) =>
    page.getByLabel('Exported gradebook').setInputFiles({ name, mimeType: 'text/csv', buffer });
  await choose('grades.xlsx', Buffer.from('PK\u0003\u0004'));
  await page.getByText('grades.xlsx is not a CSV file').waitFor();
  await choose('moodle.csv', Buffer.from('First name;ID number;CAP (Real);Lab (Real)\nMaría;12345;-;-\n'));
  await page.getByLabel('Column to fill').selectOption('CAP (Real)');
  await page.getByText('Couldn’t find this column’s maximum in the file.').waitFor();
  await expect.poll(() => button(page, 'Save the filled file').isDisabled()).toBe(true);
  await page.getByLabel('Points for 1 question').fill('2,5');
  await page.getByRole('table', { name: '1 student will get a grade out of 2.5' }).getByText('2.5').waitFor();
  await page.getByLabel('Column to fill').selectOption('Lab (Real)');
  await expect.poll(() => button(page, 'Save the filled file').isDisabled()).toBe(true);
  await choose('saved.csv', Buffer.from('Username;CAP [Total Pts: 1.5 Score] |2\n12345;\n'));
  await page.getByLabel('decimal mark').selectOption('.');
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await page.getByRole('cell', { name: '1.5' }).waitFor();
  await choose('ids.csv', Buffer.from('ID number,Quiz: CAP (Real)\n12345,-\n'));
  await page.getByRole('alert').getByText('IDs cannot be checked').waitFor();
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await page.getByRole('alert').getByText('column of a Moodle activity').waitFor();
  await choose('older.csv', Buffer.from('Name,ID,CAP [5]\n\xC0\xEE\xCB\xC4,12345,\n', 'latin1'));
  await page.getByRole('alert').getByText('its encoding is a guess').waitFor();
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await page.getByLabel('Text encoding').selectOption('gb18030');
  await page
    .getByRole('table', { name: /^Check this grade/ })
    .getByText('李四')
    .waitFor();
  // Fixed bytes, because Node.js decodes these code pages differently from a browser.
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
