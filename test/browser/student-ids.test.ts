import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { PHONE } from '../support/browser.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';

const stage = new SteppedStage();
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const idField = (page: Page) => page.getByRole('textbox', { name: 'Student ID or email' });
const NO_ID = 'I don’t have a student ID';

test('a class asks for IDs on the join page, and asks those who had joined before; nobody is shut out', async () => {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 5 });
  const { code, secret } = opened.room;
  const early = await opened.student('Early');
  const teacher = await opened.classPage('settings');
  await teacher.getByLabel('Ask students for their ID').check();
  await button(teacher, 'Save').click();
  await teacher.getByRole('status').filter({ hasText: 'Saved.' }).waitFor();

  const ada = await opened.page(`/j/${code}`, PHONE);
  await ada.getByLabel('Your name').fill('Ada');
  await idField(ada).fill('42');
  await expectAccessible(ada);
  await button(ada, 'Join').click();
  await button(ada, 'Menu').waitFor();

  // Ben types the code, so his page learns of the class only when he presses Join.
  const ben = await opened.page('/j', PHONE);
  await ben.getByLabel('Class code').fill(code);
  await ben.getByLabel('Your name').fill('Ben');
  await button(ben, 'Join').click();
  await ben.getByRole('alert').filter({ hasText: 'Enter your student ID' }).waitFor();
  await ben.getByLabel(NO_ID).check();
  await button(ben, 'Join').click();
  await button(ben, 'Menu').waitFor();

  for (const phone of [ben, early]) await phone.reload();
  await idField(early).fill('7');
  await button(early, 'Save').click();
  await early.getByRole('dialog').waitFor({ state: 'hidden' });
  await button(ben, 'Menu').waitFor();
  await expectNow(ben.getByRole('dialog').count()).toBe(0);

  const { body } = await request(opened.origin, `GET /api/classrooms/${code}/gradebook`, secret);
  expect(body.students.map(({ name, studentId }) => [name, studentId])).toEqual([
    ['Early', '7'],
    ['Ada', '42'],
    ['Ben', undefined],
  ]);
});
