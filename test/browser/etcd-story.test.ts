import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { type BrowserClass, latestOperation, nodeOf, operate } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectNow } from '../support/browser-now.ts';
import { expectAccessible } from '../support/axe.ts';

/** Long enough for every election timeout to expire, and for the majority to elect a leader. */
const ELECTION_MS = 3000;

/** The lesson of consistency first, as a class lives through it: five students, two of them cut off. */
describe('etcd: two of five are cut off', () => {
  const stage = new SteppedStage();
  let lesson: BrowserClass;
  let consolePage: Page;
  let wall: Page;
  const students: Page[] = [];
  const nodes: string[] = [];

  beforeAll(async () => {
    lesson = await stage.open({ system: 'etcd', nodes: 5 });
    // Most tests turn animations off, because they are expensive to draw.
    consolePage = await lesson.console('no-preference');
    wall = await lesson.wall('no-preference');
  });

  /** A student by the group its node is in: A has n1 and n2, B the other three. */
  function studentIn(group: 'A' | 'B'): Page {
    const index = nodes.findIndex((node) => ['n1', 'n2'].includes(node) === (group === 'A'));
    const page = students[index];
    if (page === undefined) throw new Error(`nobody is in group ${group}`);
    return page;
  }

  test('five students join and become the five nodes', async () => {
    await expectAccessible(wall);
    for (const name of ['Ada', 'Grace', 'Barbara', 'Radia', 'Ada']) students.push(await lesson.student(name));
    for (const page of students) nodes.push(await nodeOf(page));
    expect([...nodes].sort()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    await consolePage.getByText('5 of 5 here').waitFor();
    // The second Ada was given a suffix instead of being turned away.
    await consolePage.getByRole('button', { name: /Ada 2/ }).first().waitFor();
    await consolePage.getByRole('region', { name: 'Cluster status' }).getByText('QUORUM').first().waitFor();
    await expectAccessible(consolePage);
    await expectAccessible(studentIn('A'));
  });

  test('a write at any node reaches all of them', async () => {
    await operate(studentIn('A'), 'Write', 'red');
    await latestOperation(studentIn('A'), /write colour = red.*OK.*took \d+ ms/s);
    for (const page of students) {
      await page.getByRole('region', { name: 'Your copy' }).getByText('red').waitFor();
    }
  });

  test('the cut leaves a majority and a minority, on the wall in words', async () => {
    await consolePage.getByRole('button', { name: /^Links between Group A and Group B: up/ }).focus();
    await consolePage.keyboard.press('Enter');
    await consolePage
      .getByRole('button', { name: /^Links between Group A and Group B: cut/ })
      .waitFor({ state: 'attached' });
    await wall.getByText('NO QUORUM').first().waitFor();
    await wall
      .getByText(/3 of 5 nodes: a majority. Writes are accepted/)
      .first()
      .waitFor();
    await expectAccessible(consolePage);
    await expectAccessible(wall);
    // Nobody is told that there is a cut: a node can only notice that others are silent.
    await expectNow(studentIn('A').locator('main').innerText()).not.toMatch(/\bcut\b|partition/i);
  });

  test('the majority writes; the minority is refused with the literal error', async () => {
    // A follower that still had a leader would forward the write, which would then arrive after the heal.
    await stage.clock.pass(ELECTION_MS);
    await operate(studentIn('A'), 'Write', 'blue');
    await operate(studentIn('B'), 'Write', 'green');
    await latestOperation(studentIn('B'), /write colour = green.*OK/s);
    await latestOperation(
      studentIn('A'),
      /write colour = blue.*unknown.*(etcdserver: request timed out|context deadline exceeded)/s,
    );
    await expectAccessible(studentIn('A'));
  });

  test('a reload in the middle of the partition keeps seat, name and data', async () => {
    const page = studentIn('A');
    const before = await nodeOf(page);
    await page.reload();
    await page.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
    await expect.poll(() => nodeOf(page)).toBe(before);
    await latestOperation(page, /write colour = blue.*unknown/s);
    await page.getByRole('region', { name: 'Your copy' }).getByText('red').waitFor();
    await consolePage.getByText('5 of 5 here').waitFor();
  });

  test('a serializable read on the minority side is stale', async () => {
    const page = studentIn('A');
    await page.getByRole('button', { name: 'Options' }).click();
    await page.getByRole('radio', { name: 'serializable' }).check();
    await operate(page, 'Read');
    await latestOperation(page, /read colour.*OK.*read red/s);
  });

  test('healed, everybody holds what the majority wrote', async () => {
    await consolePage
      .getByRole('region', { name: 'The cluster' })
      .first()
      .click({ position: { x: 5, y: 5 } });
    await consolePage.keyboard.press('h');
    await consolePage
      .getByRole('button', { name: /^Links between Group A and Group B: up/ })
      .waitFor({ state: 'attached' });
    for (const page of students) {
      await page.getByRole('region', { name: 'Your copy' }).getByText('green').waitFor();
    }
    await wall.getByRole('heading', { name: 'Healed. No confirmed write was lost.' }).waitFor();
  });

  test('everybody stops and looks up, and goes on', async () => {
    await consolePage.keyboard.press('Space');
    for (const page of students)
      await page
        .getByText(/Your teacher has paused time|Paused: eyes up$/)
        .first()
        .waitFor();
    await expectAccessible(studentIn('B'));
    await consolePage.keyboard.press('Space');
    for (const page of students)
      await page
        .getByText(/Your teacher has paused time|Paused: eyes up$/)
        .first()
        .waitFor({ state: 'hidden' });
  });

  test('the recording replays the whole story', async () => {
    const replay = await lesson.page(`/replay/${lesson.room.id}?tools`, {
      viewport: { width: 1440, height: 900 },
    });
    await replay.getByRole('slider').first().waitFor();
    await expectAccessible(replay);
    await replay.keyboard.press('End');
    await replay.getByRole('radio', { name: 'Operations' }).check();
    await replay
      .getByText('etcdserver: request timed out')
      .or(replay.getByText('context deadline exceeded'))
      .first()
      .waitFor();
    await replay
      .getByText(/colour = green/)
      .first()
      .waitFor();
  });

  test('no page complained, and none asked anybody but this server', () => {
    expect(lesson.errors).toEqual([]);
  });
});
