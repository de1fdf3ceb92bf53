import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, test } from 'vitest';
import {
  type BrowserClass,
  join,
  latestOperation,
  nodeOf,
  operate,
  QUICK_DISCONNECT,
  Stage,
} from '../support/browser.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { fromMenu, openTab } from '../support/dashboard.ts';
import { request } from '../support/guided-run.ts';
import { sweepSize } from '../support/sweep.ts';

function data(page: Page, text: string): Promise<void> {
  return page.getByRole('region', { name: 'Your copy' }).getByText(text).waitFor();
}

describe('staying joined through reloads, other tabs and restricted networks', () => {
  const stage = new SteppedStage();
  let lesson: BrowserClass;

  beforeEach(async () => {
    lesson = await stage.open({ system: 'etcd', nodes: 3 });
  });

  test('reloads in a row keep the seat', async () => {
    const page = await lesson.student('Ada');
    const node = await nodeOf(page);
    await operate(page, 'Write', 'red');
    await data(page, 'red');
    for (let round = 0; round < sweepSize(5); round++) {
      await page.reload();
      await data(page, 'red');
      await expect.poll(() => nodeOf(page)).toBe(node);
    }
  });

  test('a changed teacher key: the console that asked goes on, the others lose their rights at once', async () => {
    const [consolePage, other] = [await lesson.console(), await lesson.console()];
    await fromMenu(consolePage, 'Links and keys');
    await consolePage.getByRole('button', { name: 'Change the teacher key' }).click();
    await other.getByText(/key was changed on another console/).waitFor();
    await consolePage.reload();
    await consolePage.getByText('0 students ·').waitFor();
  });

  test('a second tab takes the seat only by a tap; the first says so and can take it back', async () => {
    const first = await lesson.student('Ada');
    const second = await first.context().newPage();
    await second.goto(`${lesson.origin}${lesson.room.joinUrl}`);
    await second.getByText(/in another tab or device/).waitFor();
    // Neither does a tab that wakes up take it.
    await second.reload();
    await second.getByText(/in another tab or device/).waitFor();
    await expect.poll(() => first.getByRole('region', { name: /^Your (copy|node)$/ }).isVisible()).toBe(true);
    await second.getByRole('button', { name: 'Use it here' }).click();
    await second.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
    await first.getByText(/in another tab or device/).waitFor();
    const teacher = await teach(stage, lesson);
    expect(teacher.line.all('classroom').at(-1).students).toBe(1);
    await first.getByRole('button', { name: 'Use it here' }).click();
    await first.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
    await second.getByText(/in another tab or device/).waitFor();
  });

  test('a stylesheet that was lost on the way is requested again', async () => {
    const page = await lesson.page(lesson.room.joinUrl);
    await page.route(/\/node-screen-.*\.css$/, (route) => route.abort(), { times: 2 });
    const loaded: string[] = [];
    page.on('requestfinished', (request) => loaded.push(request.url()));
    await join(page, 'Ada');
    await operate(page, 'Write', 'red');
    await latestOperation(page, /red.*OK/s);
    expect(loaded).toContainEqual(expect.stringMatching(/\/node-screen-.*\.css$/));
    await operate(page, 'Write', 'green');
    await latestOperation(page, /green.*OK/s);
  });

  test('where WebSocket is blocked everything goes by polling', async () => {
    const context = await stage.browser.newContext({ viewport: { width: 390, height: 844 } });
    await context.routeWebSocket(/.*/, (socket) => socket.close({ code: 1008 }));
    const page = await context.newPage();
    await page.goto(`${lesson.origin}${lesson.room.joinUrl}`);
    await join(page, 'Ada');
    await operate(page, 'Write', 'blue');
    await latestOperation(page, /blue.*OK/s);
    await page.reload();
    await data(page, 'blue');
  });

  test('a request to a paused node waits, and is answered when the node resumes', async () => {
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    await consolePage
      .getByRole('button', { name: /^n1.*Ada/ })
      .first()
      .click();
    await consolePage.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByText('Your node is paused').first().waitFor();
    await stage.clock.request(() => operate(page, 'Write', 'violet'));
    // An answer that comes late must not be taken for one that never comes.
    await stage.clock.pass(2500);
    await latestOperation(page, /violet.*waiting/s);
    await page.reload();
    await latestOperation(page, /violet.*waiting/s);
    await stage.clock.request(() =>
      consolePage.getByRole('button', { name: 'Resume', exact: true }).first().click(),
    );
    await stage.clock.pass(3000);
    await latestOperation(page, /violet.*OK/s);
  });
});

describe('staying joined in real time', () => {
  const stage = new Stage(QUICK_DISCONNECT);

  test('a phone keeps its seat and misses nothing through sleep, lost Wi-Fi and a killed server', async () => {
    const lesson = await stage.open({ system: 'etcd', nodes: 3 });
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    const lost = page.getByText(/Connection lost/).first();
    const present = (count: number) => consolePage.getByText(`${count} of 1 here`).waitFor();
    await operate(page, 'Write', 'red');
    await latestOperation(page, /red.*OK/s);

    const session = await page.context().newCDPSession(page);
    await session.send('Debugger.enable');
    await session.send('Debugger.pause');
    // The server must really have lost it, or this would prove nothing.
    await present(0);
    const teacher = await connectInstructor(lesson.origin, lesson.room.code, lesson.room.secret);
    await teacher.request('command', { ref: newRef(), command: request('n2', 'write', 'colour', 'gold') });
    await openTab(consolePage, 'Requests');
    await consolePage.getByText('colour = gold').first().waitFor();
    await session.send('Debugger.resume');
    await data(page, 'gold');
    await present(1);

    await page.context().setOffline(true);
    await lost.waitFor();
    await expect.poll(() => page.locator('body').innerText()).toMatch(/Not part of the exercise/i);
    await present(0);
    await page.context().setOffline(false);
    await lost.waitFor({ state: 'hidden' });
    await present(1);

    await stage.server.kill();
    await lost.waitFor();
    await stage.server.start();
    await lost.waitFor({ state: 'hidden' });
    await data(page, 'gold');
    await operate(page, 'Write', 'green');
    await latestOperation(page, /green.*OK/s);
    await consolePage.getByText('colour = green').first().waitFor();
    await present(1);
    await consolePage
      .getByRole('button', { name: /^n1.*Ada/ })
      .first()
      .waitFor();
  });
});
