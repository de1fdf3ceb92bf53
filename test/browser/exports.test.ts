import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { openTab } from '../support/dashboard.ts';

const stage = new SteppedStage();

async function download(page: Page, button: string): Promise<string[]> {
  const file = page.waitForEvent('download');
  await page.getByRole('button', { name: button }).click();
  return readFileSync(await (await file).path(), 'utf8').split('\r\n');
}

test('the CSV files of a live class name the right students and keep their text', async () => {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 2 });
  const { origin, room } = opened;
  const write = (value: string) => ({ ref: newRef(), request: { kind: 'write', key: 'रंग', value } as const });
  const ana = await join(origin, room.code, 'Ana');
  expect(await ana.line.request('operate', write('first'))).toMatchObject({ ok: true });
  await ana.line.request('leave', {});
  const newcomer = await join(origin, room.code, '007');
  expect(newcomer.node).toBe(ana.node);
  await newcomer.line.request('operate', write('second'));

  const consolePage = await opened.console();
  await openTab(consolePage, 'Judge');
  await consolePage.getByLabel('Include names').check();
  const [, first, second] = await download(consolePage, 'Operations (CSV)');
  expect(first).toContain('"n1","","write रंग = first"');
  expect(second).toContain(`"n1","'007","write रंग = second"`);

  const teacher = await connectInstructor(origin, room.code, room.secret);
  const question = {
    text: 'How much of the cluster can write?',
    choices: [{ text: '2/3' }, { text: '1:1' }],
  };
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'ask', question } });
  await newcomer.line.request('answer', { question: 1, choice: 0 });
  const [classPage] = await Promise.all([
    consolePage.context().waitForEvent('page'),
    consolePage.getByRole('link', { name: 'The class’s marks and downloads' }).click(),
  ]);
  await classPage.getByLabel('Include names').check();
  await classPage.getByRole('button', { name: 'Questions (CSV)' }).click();
  await classPage.getByText('A question is exported once its vote is closed.').first().waitFor();
  await teacher.request('cue', { ref: newRef(), cue: { kind: 'reveal' } });
  const [, chosen] = await download(classPage, 'Questions (CSV)');
  expect(chosen).toMatch(/"'2\/3","1",.*"'007"/);
});
