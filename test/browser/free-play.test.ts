import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { latestOperation, nodeOf, operate } from '../support/browser.ts';
import { join } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import {
  cutNetwork,
  endClass,
  fromMenu,
  healNetwork,
  openTab,
  showControlGroup,
} from '../support/dashboard.ts';
import { CUT, HEAL, request } from '../support/guided-run.ts';
import { IS_FULL_SWEEP, sweepRow } from '../support/sweep.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 } };
/** Long enough for every election timeout to expire, and for the majority to elect a leader. */
const ELECTION_MS = 5000;
/** Longer than a client waits for an answer, and than a message waits for its retransmission. */
const TIMEOUT_MS = 12_000;

const holds = (phone: Page, value: string) =>
  phone.getByRole('region', { name: 'Your copy' }).getByText(value).first().waitFor();

test('on plain http, etcd refuses two of five who are cut off, and the class moves on to another system', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 5, overflow: 'share' }, 'classroom.test');
  const students = await stage.clock.together(() =>
    Promise.all(
      ['Ada', 'Grace', 'Barbara', 'Radia', 'Ada'].map((name) =>
        join(`http://127.0.0.1:${stage.server.port}`, opened.room.code, name),
      ),
    ),
  );
  const phoneAt = (id: string) => opened.moveToPhone(students.find(({ node }) => node === id));
  const [minority, majority] = [await phoneAt('n1'), await phoneAt('n3')];
  // Most tests turn animations off, because they are expensive to draw. The console and the wall draw the same ones.
  const teacher = await opened.console(IS_FULL_SWEEP ? 'no-preference' : 'reduce');
  const wall = await opened.wall('no-preference');
  const link = (state: string) =>
    teacher
      .locator('[data-small-map]')
      .getByRole('button', { name: new RegExp(`^Links between Group A and Group B: ${state}`) });
  await expectNow(minority.evaluate(() => isSecureContext)).toBe(false);
  await teacher.getByText('5 of 5 here').waitFor();
  await teacher.getByRole('button', { name: /Ada 2/ }).first().waitFor();
  await expectAccessible(wall);

  await operate(minority, 'Write', 'red');
  await latestOperation(minority, /write colour = red.*OK.*took \d+ ms/s);
  await holds(majority, 'red');

  await link('up').press('Enter');
  await link('cut').waitFor({ state: 'attached' });
  // A follower that still had a leader would forward the write, which would then arrive after the heal.
  await stage.clock.pass(ELECTION_MS);
  await wall.getByText('No quorum').first().waitFor();
  await wall
    .getByText(/3 of 5 nodes: a majority. Writes are accepted/)
    .first()
    .waitFor();
  // A node can only notice that others are silent.
  await expectNow(minority.locator('main').innerText()).not.toMatch(/\bcut\b|partition/i);
  await stage.clock.request(() => operate(minority, 'Write', 'blue'));
  await operate(majority, 'Write', 'green');
  await latestOperation(majority, /write colour = green.*OK/s);
  await stage.clock.pass(TIMEOUT_MS);
  await minority.reload();
  await latestOperation(
    minority,
    /write colour = blue.*unknown.*(etcdserver: request timed out|context deadline exceeded)/s,
  );
  for (const page of [teacher, wall, minority]) await expectAccessible(page);

  await minority.getByRole('button', { name: 'Options' }).click();
  await minority.getByRole('radio', { name: 'serializable' }).check();
  await operate(minority, 'Read');
  await latestOperation(minority, /read colour.*OK.*read red/s);

  await teacher
    .getByRole('region', { name: 'What the wall shows' })
    .first()
    .click({ position: { x: 5, y: 5 } });
  await teacher.keyboard.press('h');
  await link('up').waitFor({ state: 'attached' });
  await stage.clock.pass(TIMEOUT_MS);
  await holds(minority, 'green');
  await wall.getByRole('heading', { name: 'Healed. No confirmed write was lost.' }).waitFor();
  await wall.close();

  const paused = majority.getByText(/Your teacher has paused time|Paused: eyes up$/).first();
  await teacher.keyboard.press('Space');
  await paused.waitFor();
  await teacher.getByRole('button', { name: 'Resume time' }).waitFor();
  await expectAccessible(majority);
  await teacher.keyboard.press('Space');
  await paused.waitFor({ state: 'hidden' });

  await openTab(teacher, 'Requests');
  await teacher.getByText('colour = red').first().waitFor();
  await teacher.getByRole('button', { name: 'Change system', exact: true }).click();
  const dialog = teacher.getByRole('dialog', { name: 'Change system' });
  await dialog.getByText('5 students keep their nodes, unless').waitFor();
  await dialog.getByText('Any replica accepts writes').click();
  await dialog.getByRole('radio', { name: /^Dynamo \(/ }).check();
  await dialog.getByRole('radio', { name: 'Shopping cart' }).press('Space');
  await expectAccessible(teacher);
  await dialog.getByRole('button', { name: 'Start this system' }).click();
  await teacher.getByText(/Dynamo \(2007\) · Shopping cart/).waitFor();
  await expectNow(teacher.getByText('colour = red').count()).toBe(0);
  await minority.getByRole('button', { name: /^Add/ }).first().waitFor();
  await expect.poll(() => Promise.all([minority, majority].map(nodeOf))).toEqual(['n1', 'n3']);
  await operate(minority, 'Add', 'apples');
  await latestOperation(minority, /add apples.*OK/s);

  await endClass(teacher);
  const chapters = teacher.getByRole('list', { name: 'Chapters' });
  for (const name of ['Key–value on etcd', 'Shopping cart on Dynamo'])
    await chapters.getByRole('link', { name }).waitFor();
  await expectNow(teacher.locator('button:disabled').count()).toBe(0);
  expect(stage.networkErrors).toEqual([]);
});

test('on plain http the private link is copied, and Cut, Heal and Undo do what they say', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 5 }, 'classroom.test');
  const page = await opened.page(opened.room.consoleUrl, LAPTOP);
  await fromMenu(page, 'Save your private link');
  await page.getByRole('button', { name: /^Copy: / }).click();
  await page.getByText('Copied').first().waitFor();
  await page.getByRole('button', { name: 'I have saved it' }).click();
  await page.evaluate(() => {
    const field = document.createElement('input');
    field.id = 'pasted';
    document.body.append(field);
    field.focus();
  });
  await page.keyboard.press('Control+V');
  await expect.poll(() => page.locator('#pasted').inputValue()).toContain(opened.room.secret);
  await page.locator('#pasted').evaluate((field) => field.remove());

  await showControlGroup(page, 'Time');
  // The cut, the heal and the second cut then share one instant, which the replay must be able to draw.
  await page.getByRole('button', { name: /^Pause/ }).click();
  await page.getByRole('button', { name: /^Resume/ }).waitFor();
  await cutNetwork(page);
  await openTab(page, 'Cut');
  await page.getByText('Cut A ↔ B', { exact: true }).waitFor();
  await expectAccessible(page);
  await healNetwork(page);
  await page.getByText(/No faults/).waitFor();
  await page.getByRole('button', { name: /^Undo: / }).click();
  await page.getByText('Cut A ↔ B', { exact: true }).waitFor();
  // Text for screen readers must not make the page longer than the window.
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(768);

  await page.goto(`${opened.origin}/replay/${opened.room.id}?tools`);
  await page.getByRole('radio', { name: 'Files' }).check();
  await page.getByRole('button', { name: 'Make this a lesson' }).waitFor();
  await expectAccessible(page);
});

const CONFLICTS = [
  ['key-value', 'write', 'colour', ['red', 'green'], /read (red \+ green|green \+ red)/],
  ['cart', 'add', 'cart', ['bread', 'cheese'], /bread, cheese/],
];

test.each(sweepRow(CONFLICTS, 0))(
  'a student merges the conflicting versions of a %s',
  async (workload, kind, key, values, merged) => {
    const opened = await stage.open({ system: 'dynamo', workload, nodes: 3, knobs: { n: 3, r: 1, w: 1 } });
    const phone = await opened.student('Ada', { viewport: { width: 320, height: 568 } });
    const teacher = await teach(stage, opened);
    await teacher.command({ kind: 'isolate', node: 'n1' });
    for (const [i, node] of ['n1', 'n2'].entries())
      await teacher.command(request(node, kind, key, values[i]));
    await teacher.command(HEAL);
    await stage.clock.pass(TIMEOUT_MS);
    await operate(phone, 'Read');
    await holds(phone, '2 conflicting versions');
    await expectNow(phone.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

    await phone.getByRole('button', { name: 'Merge' }).first().click();
    const dialog = phone.getByRole('dialog');
    if (workload === 'key-value') await dialog.getByRole('button', { name: 'Keep all of them' }).click();
    await expectAccessible(phone);
    await dialog.getByRole('button', { name: 'Write the merged value' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await latestOperation(phone, merged);
    await expectNow(phone.getByText('2 conflicting versions').count()).toBe(0);
  },
);

test('on Cassandra, the wall names a stale read and a failed QUORUM read for as long as the teacher explains them', async () => {
  const opened = await stage.open({ system: 'cassandra', nodes: 3 });
  const phone = await opened.student('Ada', { viewport: { width: 320, height: 568 } });
  const [wall, teacher] = [await opened.wall(), await teach(stage, opened)];
  await stage.clock.request(() => operate(phone, 'Write', 'red'));
  await teacher.command(CUT);
  await teacher.command(request('n2', 'write', 'colour', 'blue'));
  await stage.clock.request(() => operate(phone, 'Read'));
  await stage.clock.pass(30_000);
  await wall.getByRole('heading', { name: 'n1 read red, although blue was confirmed.' }).waitFor();
  await wall.getByText('Read colour').first().waitFor();

  await phone.getByRole('combobox', { name: 'Consistency level' }).selectOption('QUORUM');
  await stage.clock.request(() => operate(phone, 'Read'));
  await stage.clock.pass(TIMEOUT_MS);
  await wall.getByRole('heading', { name: 'The QUORUM read at n1 was refused.' }).waitFor();
  await expectAccessible(phone);
});

test('Free play in the live class’s menu starts free play, and not the round again', async () => {
  const opened = await stage.open({ system: 'etcd', workload: 'canvas', nodes: 5 });
  const ana = await join(opened.origin, opened.room.code, 'Ana');
  const teacher = await opened.page(opened.room.consoleUrl, LAPTOP);
  await fromMenu(teacher, 'Free play');
  const dialog = teacher.getByRole('dialog', { name: 'Free play' });
  await stage.clock.request(() => dialog.getByRole('button', { name: 'Start free play' }).click());
  await stage.clock.until('the next act', () => ana.line.all('part').at(-1).act === 2);
  expect(ana.line.all('seat').at(-1)).toMatchObject({ system: 'etcd', workload: 'key-value' });
});
