import type { Page } from 'playwright-core';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  type BrowserClass,
  join,
  latestOperation,
  nodeOf,
  operate,
  QUICK_DISCONNECT,
  Stage,
} from '../support/browser.ts';
import { connectScreen } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { fromMenu, openTab } from '../support/dashboard.ts';

function data(page: Page, text: string): Promise<void> {
  return page.getByRole('region', { name: 'Your copy' }).getByText(text).waitFor();
}

describe('staying joined through reloads, other tabs and restricted networks', () => {
  const stage = new SteppedStage();
  let lesson: BrowserClass;

  beforeEach(async () => {
    lesson = await stage.open({ system: 'etcd', nodes: 3 });
  });

  afterEach(() => lesson.close());

  test('five reloads in a row, and the seat is the same', async () => {
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    const node = await nodeOf(page);
    await operate(page, 'Write', 'red');
    await data(page, 'red');
    for (let round = 0; round < 5; round++) {
      await page.reload();
      await data(page, 'red');
      await expect.poll(() => nodeOf(page)).toBe(node);
    }
    await consolePage.getByText('1 of 3 here').waitFor();
    expect(lesson.errors).toEqual([]);
  });

  test('a changed instructor key: the console that asked goes on, the others lose their rights at once', async () => {
    const [consolePage, other] = [await lesson.console(), await lesson.console()];
    await fromMenu(consolePage, 'Links and keys');
    await consolePage.getByRole('button', { name: 'Change the instructor key' }).click();
    await other.getByText(/key was changed on another console/).waitFor();
    await consolePage.reload();
    await consolePage.getByText('0 of 3 here').waitFor();
  });

  test('a second tab takes the seat only by a tap; the first says so and can take it back', async () => {
    const consolePage = await lesson.console();
    const first = await lesson.student('Ada');
    const second = await first.context().newPage();
    lesson.watch(second);
    await second.goto(`${lesson.origin}${lesson.room.joinUrl}`);
    await second.getByText(/in another tab or device/).waitFor();
    // Neither does a tab that wakes up take it.
    await second.reload();
    await second.getByText(/in another tab or device/).waitFor();
    await expect.poll(() => first.getByRole('region', { name: /^Your (copy|node)$/ }).isVisible()).toBe(true);
    await second.getByRole('button', { name: 'Use it here' }).click();
    await second.getByRole('region', { name: /^Your (copy|node)$/ }).waitFor();
    await first.getByText(/in another tab or device/).waitFor();
    await consolePage.getByText('1 of 3 here').waitFor();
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
    await context.close();
  });

  test('on plain http under a name that is not localhost everything works', async () => {
    const plain = await stage.open({ system: 'etcd', nodes: 3 }, 'classroom.test');
    const control = await plain.console();
    const page = await plain.student('Ada');
    await expect.poll(() => page.evaluate(() => isSecureContext)).toBe(false);
    await operate(page, 'Write', 'red');
    await latestOperation(page, /red.*OK/s);
    await control.getByText('1 of 3 here').waitFor();
    expect(plain.errors).toEqual([]);
    await plain.close();
  });

  test("the instructor's console comes back after a reload, without the link", async () => {
    const consolePage = await lesson.console();
    await consolePage.goto(`${lesson.origin}/console/${lesson.room.code}`);
    await consolePage.reload();
    await consolePage.getByRole('button', { name: 'Cut the network' }).waitFor();
    await consolePage.keyboard.press('Space');
    await consolePage.getByRole('button', { name: 'Resume time' }).waitFor();
  });
});

describe('staying joined through long silences and a restart, in real time', () => {
  const stage = new Stage(QUICK_DISCONNECT);
  let lesson: BrowserClass;

  beforeEach(async () => {
    lesson = await stage.open({ system: 'etcd', nodes: 3 });
  });

  afterEach(() => lesson.close());

  test('a phone that slept wakes up with everything it missed', async () => {
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    const other = await lesson.student('Grace');
    await consolePage.getByText('2 of 3 here').waitFor();
    const session = await page.context().newCDPSession(page);
    await session.send('Debugger.enable');
    await session.send('Debugger.pause');
    // The server must really have lost it, or this would prove nothing.
    await consolePage.getByText('1 of 3 here').waitFor();
    await operate(other, 'Write', 'gold');
    await latestOperation(other, /gold.*OK/s);
    await session.send('Debugger.resume');
    await data(page, 'gold');
    await consolePage.getByText('2 of 3 here').waitFor();
  });

  test('a real disconnection looks like none of the exercise, and passes', async () => {
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    await operate(page, 'Write', 'red');
    await latestOperation(page, /red.*OK/s);
    await page.context().setOffline(true);
    await page
      .getByText(/Connection lost/)
      .first()
      .waitFor();
    await expect.poll(() => page.locator('body').innerText()).toMatch(/Not part of the exercise/i);
    await consolePage.getByText('0 of 3 here').waitFor();
    await page.context().setOffline(false);
    await page
      .getByText(/Connection lost/)
      .first()
      .waitFor({ state: 'hidden' });
    await consolePage.getByText('1 of 3 here').waitFor();
  });

  test('what is asked of a paused node waits, and happens when the node goes on', async () => {
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    await consolePage
      .getByRole('button', { name: /^n1.*Ada/ })
      .first()
      .click();
    await consolePage.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByText('Your node is paused').first().waitFor();
    await operate(page, 'Write', 'violet');
    await latestOperation(page, /violet.*waiting/s);
    // An answer that comes late must not be taken for one that never comes.
    await (await connectScreen(lesson.origin, lesson.room.code)).timePasses(2500);
    await latestOperation(page, /violet.*waiting/s);
    await page.reload();
    await latestOperation(page, /violet.*waiting/s);
    await consolePage.getByRole('button', { name: 'Resume', exact: true }).first().click();
    await latestOperation(page, /violet.*OK/s);
  });

  test('a server killed in the middle of a lesson is back with everybody in it', async () => {
    const consolePage = await lesson.console();
    const page = await lesson.student('Ada');
    await operate(page, 'Write', 'red');
    await latestOperation(page, /red.*OK/s);
    await stage.server.kill();
    await page
      .getByText(/Connection lost/)
      .first()
      .waitFor();
    await stage.server.start();
    await page
      .getByText(/Connection lost/)
      .first()
      .waitFor({ state: 'hidden' });
    await data(page, 'red');
    await operate(page, 'Write', 'green');
    await latestOperation(page, /green.*OK/s);
    await openTab(consolePage, 'Requests');
    await consolePage.getByText('colour = green').first().waitFor();
    await consolePage.getByText('1 of 3 here').waitFor();
    await consolePage
      .getByRole('button', { name: /^n1.*Ada/ })
      .first()
      .waitFor();
  });
});
