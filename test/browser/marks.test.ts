import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Gradebook } from '#shared/wire/gradebook.ts';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, join as joinBySocket, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { join, PHONE, type BrowserClass } from '../support/browser.ts';
import { askToEndClass, openTab } from '../support/dashboard.ts';

const stage = new SteppedStage();
const button = (root: Page | Locator, name: string | RegExp) =>
  root.getByRole('button', { name, exact: true });

async function openWithQuestion(choices: object[]) {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 3 });
  const teacher = await connectInstructor(opened.origin, opened.room.code, opened.room.secret);
  await teacher.request('cue', {
    ref: newRef(),
    cue: { kind: 'ask', question: { text: 'Will there be two leaders?', choices } },
  } as never);
  return { opened, teacher };
}

async function rowsOf({ origin, room }: BrowserClass): Promise<Gradebook['students']> {
  const headers = { Authorization: `Bearer ${room.secret}` };
  const response = await fetch(`${origin}/api/classrooms/${room.code}/gradebook`, { headers });
  return ((await response.json()) as Gradebook).students;
}

async function joinAndAnswer(opened: BrowserClass, phone: Page, name: string, answer: RegExp): Promise<void> {
  await phone.getByText('Add a student ID').click();
  await expect.poll(() => phone.getByLabel('Student ID or email').inputValue()).toBe('');
  await phone.getByLabel('Student ID or email').fill(name.toLowerCase());
  await join(phone, name);
  await button(phone, answer).click();
  await expect.poll(async () => (await rowsOf(opened)).at(-1)).toMatchObject({ name, unmarked: [1] });
}

test('students share a computer, the class ends early, and only a confirmation erases marks', async () => {
  const { opened } = await openWithQuestion([
    { text: 'Never', when: { split: false } },
    { text: 'Certainly', when: { split: true } },
  ]);
  const phone = await opened.page(opened.room.joinUrl);
  await joinAndAnswer(opened, phone, 'Ada', /Never/);
  await phone.reload();
  await button(phone, 'Menu').click();
  await button(phone, 'Join as somebody else').click();
  await button(phone, 'Clear this browser').click();
  await joinAndAnswer(opened, phone, 'Cleo', /Never/);
  await button(phone, 'Menu').click();
  await button(phone, 'Erase my marks and leave').click();
  await button(phone, 'Cancel').click();
  await button(phone, 'Erase my marks and leave').click();
  await button(phone, 'Erase and leave').click();
  await joinAndAnswer(opened, phone, 'Ben', /Certainly/);
  await button(phone, 'Menu').click();
  await button(phone, 'Leave the class').click();
  await button(phone, 'Leave').click();
  await button(phone, 'Join').waitFor();
  await phone.getByLabel('Your name').fill('Ben');
  await button(phone, 'Join').click();
  await button(phone, 'Yes, as Ben').click();
  await button(phone, 'Menu').waitFor();

  const page = await opened.console();
  // Erasing Ben's second seat leaves the answer from his first.
  await button(await openTab(page, 'Students'), /Actions for.*Ben/).click();
  await button(page, 'Erase').click();
  await button(page, 'Erase 1 record').click();
  await button(page, 'Done').click();
  await button(phone, 'Join again').waitFor();
  await askToEndClass(page);
  await button(page, 'End the class').waitFor();
  await expectAccessible(page);
  await button(page, 'End the class').click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  await expect
    .poll(() => rowsOf(opened))
    .toMatchObject([
      { studentId: 'ada', unmarked: [1] },
      { studentId: 'ben', unmarked: [1] },
    ]);

  await page.goto(`${opened.origin}/recordings?class=${opened.room.id}&tab=settings`);
  await button(page, 'Erase a student').click();
  await page.getByRole('dialog').getByRole('combobox').selectOption('Ada (ada), 1 answer, has left');
  await button(page, 'Erase').click();
  await button(page, 'Erase 1 record').click();
  await expect.poll(() => rowsOf(opened)).toMatchObject([{ studentId: 'ben' }]);
});

test('a poll answered in a browser that blocks site data fills a course gradebook after its tab is closed', async () => {
  const { opened, teacher } = await openWithQuestion([{ text: 'Never' }, { text: 'Certainly' }]);
  const phone = await opened.page(opened.room.joinUrl, PHONE, async (context) => {
    await context.addInitScript(
      `for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError'); } })`,
    );
  });
  await joinAndAnswer(opened, phone, 'Ada', /Never/);
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'reveal' } });
  await button(phone, 'Menu').click();
  await button(phone.getByRole('dialog'), 'My class').click();
  await phone.getByRole('listitem').filter({ hasText: 'Your answer: Never' }).last().waitFor();
  await phone.close();
  await stage.clock.until('the seat to be freed', () => teacher.all('classroom').at(-1)?.students === 0);

  const page = await opened.classPage('marks');
  await page.getByLabel('Any answer').check();
  await page.getByRole('columnheader', { name: 'Total of 1' }).waitFor();
  await button(page, 'Fill a course gradebook').click();
  const buffer = Buffer.from('Last Name,First Name,Username,CAP [Total Pts: 5 Score] |2\nKing,Ada,ada,\n');
  await page
    .getByLabel('Exported gradebook')
    .setInputFiles({ name: 'grades.csv', mimeType: 'text/csv', buffer });
  await page.getByLabel('Column to fill').selectOption({ index: 1 });
  await page.getByRole('row', { name: /joined as Ada 5$/ }).waitFor();
});

test('the page asks a namesake, and the teacher removes the offline and blocks for good', async () => {
  const { opened, teacher } = await openWithQuestion([{ text: 'Never' }, { text: 'Certainly' }]);
  const students = () => teacher.all('classroom').at(-1)?.students;
  for (const name of ['Ada', 'Ben']) {
    const { line } = await joinBySocket(opened.origin, opened.room.code, name);
    await line.request('answer', { question: 1, choice: 0 });
    line.close();
  }
  const away = () =>
    teacher
      .all('people')
      .at(-1)
      ?.people.filter(({ presence }) => presence === 'away');
  await stage.clock.until('both to count as away', () => away()?.length === 2);
  const phone = await opened.page(opened.room.joinUrl);
  async function joinAs(name: string, answer: string): Promise<void> {
    await phone.getByLabel('Your name').fill(name);
    await button(phone, 'Join').click();
    await phone.getByRole('dialog', { name: 'Have you joined this class before?' }).waitFor();
    await expectAccessible(phone);
    await button(phone, answer).click();
    await button(phone, 'Menu').waitFor();
  }
  await joinAs('Ada', 'No, this is my first time');
  await expect.poll(students).toBe(3);

  const page = await opened.console();
  const people = await openTab(page, 'Students');
  await button(people, 'Remove offline students').click();
  await expect.poll(students).toBe(1);
  await button(people, 'Actions for Ada 2').click();
  await button(people, 'Block').click();
  await button(phone, /^Not Ada/).click();
  await button(phone, 'Clear this browser').click();
  await button(phone, 'Not you?').waitFor();
  await phone.getByText('Your teacher blocked this device.').waitFor();

  await button(people, 'Let them join again').click();
  await button(people, 'Let them join again').waitFor({ state: 'hidden' });
  await phone.reload();
  await joinAs('ben', 'Yes, as Ben');
  await expect
    .poll(() => rowsOf(opened))
    .toMatchObject([
      { name: 'Ada', unmarked: [1] },
      { name: 'Ben', unmarked: [1] },
    ]);
  await button(people, 'Actions for Ben').click();
  await button(people, 'Block').click();
  await button(people, 'Lock the class').click();
  await people.getByText('This class is locked.').waitFor();
});
