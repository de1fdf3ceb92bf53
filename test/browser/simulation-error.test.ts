import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test, vi } from 'vitest';
import { t } from '#client/src/text/stopped/messages.ts';
import { homeworkLink } from '#client/src/features/lesson-picker/links.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { World } from '#shared/sim/world.ts';
import { commandsOfCause } from '#shared/simulate/causes.ts';
import { expectAccessible } from '../support/axe.ts';
import { join, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { largeButton, notesOf } from '../support/dashboard.ts';
import { readFixture } from '../support/fixture-files.ts';
import { SHORT_LESSON } from '../support/short-lesson.ts';
import { fixturesOf, readJson } from '../upgrade/fixtures.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';
import { LAPTOP, TaughtMeeting } from './taught-meeting.ts';

const stage = new SteppedStage();

/** A folder in which the screens are saved as pictures. */
const SCREENSHOTS = process.env.SCREENSHOTS;

async function photograph(name: string, pages: Record<string, Page>): Promise<void> {
  if (SCREENSHOTS === undefined) return;
  await mkdir(SCREENSHOTS, { recursive: true });
  for (const [screen, page] of Object.entries(pages)) {
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: path.join(SCREENSHOTS, `${name}-${screen}-${colorScheme}.png`) });
    }
  }
}

/** No known run makes the current engine throw. The pages keep their own, sound copy of it. */
function breakServersSimulation(): void {
  vi.spyOn(World.prototype, 'advance').mockImplementationOnce(() => {
    throw new TypeError('broken by the test');
  });
}

test('every screen says that a round or a lesson has stopped, and the large button leads on', async () => {
  const opened = await stage.open({ ...setupForm(setupOf('quorum-loss'), 0), overflow: 'share' });
  const phone = await opened.student('Student', { viewport: { width: 320, height: 568 } });
  const page = await opened.page(opened.room.consoleUrl, LAPTOP);
  const wall = await opened.wall();
  const teacher = await teach(stage, opened);
  const pressOn = () => stage.clock.request(() => largeButton(page).click());

  async function expectStopped(part: 'round' | 'lesson'): Promise<void> {
    for (const screen of [wall.getByRole('main'), phone.getByRole('main'), notesOf(page)]) {
      await screen.getByText(t('title', { part })).first().waitFor();
      await screen.getByText(t('marks')).waitFor();
    }
    await expectNow(page.getByRole('alert').filter({ hasText: /\S/ }).count()).toBe(0);
    await photograph(part, { wall, console: page, phone });
  }

  await pressOn();
  breakServersSimulation();
  await stage.clock.pass(2000);
  await expectStopped('round');
  for (const screen of [wall, page, phone]) await expectAccessible(screen);
  await expect.poll(() => largeButton(page).innerText()).toMatch(/^Next: Split brain/);
  await pressOn();
  await phone.getByText(t('why')).waitFor({ state: 'detached' });

  await stage.clock.request(() =>
    page.request.post(`${opened.origin}/api/classrooms/${opened.room.code}/lesson`, {
      headers: { authorization: `Bearer ${opened.room.secret}` },
      data: { ref: newRef(), lesson: '01-who-may-write' },
    }),
  );
  await teacher.nextUntil(() => teacher.view().slide.section === 'predict');
  breakServersSimulation();
  await teacher.next();
  await stage.clock.until('the error', () => teacher.view().slide === null);
  await expectStopped('lesson');
  await Promise.all([phone, page, wall].map((screen) => screen.reload()));
  await stage.clock.pass(1000);
  await expectStopped('lesson');
  await pressOn();
  for (const screen of [wall, page, phone])
    await screen.getByText(t('why')).first().waitFor({ state: 'detached' });
});

/** Opens a page whose class runs in a worker. Returns a function that makes that worker's simulation throw once. */
async function openAlone(page: Page, address: string): Promise<() => Promise<void>> {
  await page.context().route('**/assets/*.js', async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace('`time would go back from', 'globalThis.onAdvance?.()??$&');
    await route.fulfill({ response, body });
  });
  await page.goto(`http://127.0.0.1:${stage.server.port}${address}`);
  return async () => {
    const [service] = page.workers();
    await service.evaluate(`void (globalThis.onAdvance = () => {
      delete globalThis.onAdvance;
      throw new TypeError('broken by the test');
    })`);
  };
}

async function expectStoppedAlone(page: Page, part: 'round' | 'lesson'): Promise<void> {
  await page.getByRole('heading', { name: t('title', { part }) }).waitFor();
  await photograph(`${part}-alone`, { page });
  await expect.poll(() => stage.errors).toEqual([expect.stringContaining(`has ended a ${part}`)]);
  stage.takeErrors();
  // A background download must not be in the route's handler when the page closes.
  await page.context().unrouteAll({ behavior: 'wait' });
  await page.reload();
  await page.getByRole('heading', { name: t('title', { part }) }).waitFor();
  await page.getByRole('button', { name: 'Start over' }).click();
}

test('homework whose lesson has stopped says so, and can be started again and finished', async () => {
  const page = await stage.newPage({ viewport: { width: 390, height: 664 } });
  const homework = new HomeworkPage(page);
  const breakSimulation = await openAlone(page, homeworkLink(SHORT_LESSON));
  await page.getByRole('button', { name: 'Start', exact: true }).waitFor();
  await breakSimulation();
  await homework.playUntil(() => page.getByText(t('why')).isVisible());
  await expectStoppedAlone(page, 'lesson');
  await homework.finish();
});

test('a round that is played alone says that it has stopped, and can be started again', async () => {
  const page = await stage.newPage(LAPTOP);
  const breakSimulation = await openAlone(page, '/');
  await page.getByRole('link', { name: 'Learn alone' }).click();
  const phone = page.frameLocator('aside iframe').getByRole('main');
  await phone.waitFor();
  await breakSimulation();
  await expectStoppedAlone(page, 'round');
  await phone.waitFor();
});

test('the replay of a stopped recording says how far it plays', async () => {
  const fixture = path.join(fixturesOf('3.0.0'), 'stopped-class');
  const name = `${readJson(fixture, 'class.json').id}-2-1.jsonl`;
  const page = await stage.newPage(LAPTOP);
  await page.goto(`http://127.0.0.1:${stage.server.port}/replay`);
  const buffer = readFixture(path.join(fixture, 'data', name));
  await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer });
  await page.getByText(/^This recording plays up to .*, when the simulator had an error/).waitFor();
  await page.getByRole('slider').first().press('End');
  await expect.poll(() => page.getByText(/^0:\d\d \/ 0:\d\d$/).innerText()).toMatch(/^(\S+) \/ \1$/);
  await photograph('replay', { page });
});

test(
  'a class of 12 plays ZooKeeper with congestion and twenty short cuts, and goes on to the three live rounds',
  { timeout: 400_000 },
  async () => {
    const opened = await stage.open({ system: 'zookeeper', nodes: 12 });
    const students = await stage.clock.together(() =>
      Promise.all(Array.from({ length: 11 }, () => join(opened.origin, opened.room.code))),
    );
    const phone = await opened.student('Student');
    const page = await opened.page(opened.room.consoleUrl, LAPTOP);
    const meeting = await TaughtMeeting.begin(stage, 'after short cuts', opened, { console: page, students });
    const teacher = await teach(stage, opened);
    await stage.clock.pass(5000);

    const sides = { from: { group: 'A' }, to: { group: 'B' } };
    for (const command of commandsOfCause('congestion', { ...sides, running: [], everybody: [] }))
      await teacher.command(command);
    const send = (command: object) => teacher.line.raw('command', { ref: newRef(), command });
    const write = (value: number) =>
      students.map(({ line }) =>
        line.raw('operate', { ref: newRef(), request: { kind: 'write', key: 'x', value } }),
      );
    for (let cut = 0; cut < 20; cut++) {
      const replies = await stage.clock.together(async () => {
        const sent = [];
        for (const command of [
          null,
          null,
          { kind: 'cut', ...sides, oneWay: false },
          { kind: 'heal', between: null },
        ]) {
          sent.push(...(await Promise.all([...(command === null ? [] : [send(command)]), ...write(cut)])));
          await stage.clock.pass(100 + 50 * (cut % 4));
        }
        return sent;
      });
      expect(replies.filter(({ ok }) => !ok)).toEqual([]);
    }
    await stage.clock.pass(5000);
    expect(teacher.line.all('classroom').at(-1).act, 'ZooKeeper is still running').toBe(1);

    await teacher.cue({ kind: 'ready-setup', setup: 'quorum-loss' });
    for (const next of [/^Next: Split brain/, /^Next: Merg/, /^(Next: )?Compare/]) {
      await meeting.teachUntil(next);
      await phone.getByRole('main').waitFor();
    }
    const { revealedSetups } = teacher.line.all('teaching-plan').at(-1);
    expect(revealedSetups).toEqual(['quorum-loss', 'split-brain', 'merge']);
  },
);
