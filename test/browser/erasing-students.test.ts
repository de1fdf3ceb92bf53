import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { connectStudent, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { join, type BrowserClass } from '../support/browser.ts';
import { editorOf, paste } from '../support/challenge-page.ts';
import { openTab } from '../support/dashboard.ts';
import { foundInBrowser, foundInExports, foundInFolder } from '../support/leftovers.ts';

const stage = new SteppedStage();
const button = (root: Page | Locator, name: string | RegExp) =>
  root.getByRole('button', { name, exact: true });
const QUESTION = {
  text: 'Will there be two leaders?',
  choices: [false, true].map((split) => ({ text: split ? 'Certainly' : 'Never', when: { split } })),
};

async function openClass() {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 5 });
  const teacher = await teach(stage, opened);

  /** Joins from a new phone, and answers a new question. */
  async function attend(
    name: string,
    studentId: string | undefined,
    then: 'stays' | 'leaves',
  ): Promise<void> {
    const line = await connectStudent(opened.origin, opened.room.code);
    expect(await line.request('join', { ref: newRef(), name, studentId, returning: true })).toMatchObject({
      ok: true,
    });
    await line.request('confirm', {});
    await teacher.cue({ kind: 'ask', question: { ...QUESTION, text: `${QUESTION.text} ${newRef()}` } });
    const { number } = line.all('question').at(-1).question;
    expect(await line.request('answer', { question: number, choice: 0 })).toMatchObject({ ok: true });
    await teacher.cue({ kind: 'reveal' });
    if (then === 'leaves') expect(await line.raw('leave', { keepMarks: true })).toMatchObject({ ok: true });
  }
  return { opened, teacher, attend };
}

async function expectOnServer(opened: BrowserClass, texts: string[], kept: string[]): Promise<void> {
  await stage.clock.settled();
  expect(await foundInFolder(stage.server.dataDir, texts)).toEqual(kept);
  expect(await foundInExports(opened, texts)).toEqual(kept);
}

async function joinWithId(opened: BrowserClass, name: string, studentId: string): Promise<Page> {
  const phone = await opened.page(opened.room.joinUrl);
  await phone.getByText('Add a student ID').click();
  await phone.getByLabel('Student ID or email').fill(studentId);
  await join(phone, name);
  return phone;
}

test('the console erases a student who joined from two phones', async () => {
  const { opened, attend } = await openClass();
  await attend('Zebedee', 'zeb-4711', 'leaves');
  await attend('Zebedee', 'zeb-4711', 'stays');
  await attend('Ottoline', 'ott-0815', 'stays');
  const texts = ['Zebedee', 'zeb-4711', 'Ottoline', 'ott-0815'];
  await expectOnServer(opened, texts, texts);

  const page = await opened.console();
  await button(await openTab(page, 'Students'), /Actions for.*Zebedee/).click();
  await button(page, 'Erase').click();
  await page
    .getByRole('checkbox', { name: 'Zebedee (zeb-4711), 1 answer, has left', checked: true })
    .waitFor();
  await expectAccessible(page);
  await button(page, 'Erase 2 records').click();
  await page.getByText('Zebedee was erased.').first().waitFor();
  await expectOnServer(opened, texts, ['Ottoline', 'ott-0815']);
});

test('a record that was joined by name alone is erased only once it is ticked', async () => {
  const { opened, attend } = await openClass();
  await attend('Perpetua', 'per-1234', 'leaves');
  await attend('Perpetua', undefined, 'leaves');
  const texts = ['Perpetua', 'per-1234'];
  const page = await opened.classPage('settings');
  async function choose(record: string): Promise<void> {
    await button(page, 'Erase a student').click();
    await page.getByRole('dialog').getByRole('combobox').selectOption(record);
    await button(page, 'Erase').click();
  }

  await choose('Perpetua (per-1234), 1 answer, has left');
  await page.getByRole('checkbox', { name: /no ID/, checked: false }).waitFor();
  await button(page, 'Erase 1 record').click();
  const result = page.getByRole('dialog', { name: 'Some records remain' });
  await result.getByText('Perpetua (no ID), 1 answer, has left').waitFor();
  await expectOnServer(opened, texts, ['Perpetua']);
  await button(result, 'Done').click();

  await choose('Perpetua (no ID), 1 answer, has left');
  await button(page, 'Erase 1 record').click();
  await page.getByText('Perpetua was erased.').first().waitFor();
  await expectOnServer(opened, texts, []);
});

test('a student who erases their marks leaves nothing on the server or in the browser', async () => {
  const { opened, teacher } = await openClass();
  const texts = ['Leocadia', 'leo-2718'];
  const phone = await joinWithId(opened, texts[0], texts[1]);
  await teacher.cue({ kind: 'ask', question: QUESTION });
  await button(phone, /Never/).click();
  await phone.getByText('Your answer is in').waitFor();
  await teacher.cue({ kind: 'reveal' });
  await expectOnServer(opened, texts, texts);

  await button(phone, 'Menu').click();
  await button(phone, 'Erase my marks and leave').click();
  await button(phone, 'Erase and leave').click();
  await button(phone, 'Join').waitFor();
  await expectOnServer(opened, texts, []);
  await expectNow(foundInBrowser(phone.context(), [...texts, 'quorum-call:seat:'])).toEqual([]);
});

test.each([
  ['Delete my progress', 'homework', ['Shared computer? Delete my progress', 'Delete it']],
  ['Join as somebody else', 'phone', ['Menu', 'Join as somebody else', 'Clear this browser']],
] as const)('%s removes the student from every tab', async (_, where, presses) => {
  const { opened } = await openClass();
  const phone = await joinWithId(opened, 'Barnabas', 'bar-3141');
  const context = phone.context();
  const [challenge, homework] = [await context.newPage(), await context.newPage()];
  await challenge.goto(`${opened.origin}/challenge/counter`);
  await paste(challenge, '// my own program');
  await homework.goto(`${opened.origin}/solo.html?homework#open=05-both-said-yes`);
  await button(homework, /^Start/).click();
  await button(homework, 'My results').click();
  await homework.getByLabel('Your name').fill('Barnaby');
  const texts = ['Barnabas', 'bar-3141', 'quorum-call:seat:', 'my own program', 'Barnaby', 'homework:05'];
  await expect.poll(() => foundInBrowser(context, texts)).toEqual(texts);

  for (const name of presses) await button({ phone, homework }[where], name).click();
  await expect.poll(() => foundInBrowser(context, texts)).toEqual([]);
  await button(phone, 'Join').waitFor();
  await editorOf(challenge).filter({ hasNotText: 'my own program' }).waitFor();
  await button(homework, /^Start/).waitFor();
});
