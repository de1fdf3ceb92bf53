import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { nextButton } from '../support/browser-next.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import { fromMenu } from '../support/dashboard.ts';
import { CUT, HEAL } from '../support/guided-run.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;

test('a clicker moves the lesson whatever has the focus', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 2 });
  const consolePage = await opened.page('/lessons', LAPTOP);
  const button = (name: string) => consolePage.getByRole('button', { name, exact: true });
  await consolePage
    .getByRole('button', { name: /Box office/ })
    .first()
    .click();
  await button('Start the lesson').waitFor();
  const wallUrl = consolePage.url().replace('/console/', '/screen/');
  const wall = await consolePage.context().newPage();
  await wall.goto(wallUrl);

  const showsSlide = (index: number) => wall.locator(`main[data-slide="${index}"]`).waitFor();
  const isReady = () => expect.poll(() => nextButton(consolePage).isEnabled()).toBe(true);
  async function press(page: Page, key: string, slide: number): Promise<void> {
    await isReady();
    await page.keyboard.press(key);
    await showsSlide(slide);
  }
  await showsSlide(0);

  const limit = consolePage.getByLabel('Time per decision');
  const seconds = await limit.inputValue();
  await limit.dispatchEvent('pointerdown');
  await limit.focus();
  await press(consolePage, 'PageDown', 1);
  await expectNow(limit.inputValue()).toBe(seconds);

  await isReady();
  await button('Back').click();
  await showsSlide(0);
  await press(consolePage, 'Space', 1);

  await button('Menu').click();
  await press(consolePage, 'PageUp', 0);
  await consolePage.getByRole('dialog').waitFor({ state: 'hidden' });

  await press(wall, 'PageDown', 1);

  await fromMenu(consolePage, 'Present on this screen');
  await consolePage.keyboard.press('F5');
  await consolePage.waitForFunction(() => document.fullscreenElement !== null);

  await consolePage.close();
  await wall.keyboard.press('PageDown');
  await wall.getByText('To use the clicker').waitFor();
});

test('an arrow key closes the join card and presses the large button, and a late press says that it changed nothing', async () => {
  const opened = await stage.open({ system: 'last-write-wins', nodes: 4 });
  const colleague = await teach(stage, opened);
  const page = await opened.console();
  let onPress = (deliver: () => void) => deliver();
  await page.routeWebSocket(/socket\.io/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((text) =>
      String(text).includes('"seen"') ? onPress(() => server.send(text)) : server.send(text),
    );
  });
  await page.reload();
  await page.getByRole('button', { name: 'Cut the network' }).waitFor();
  await page.keyboard.press('j');
  await page.getByRole('dialog').waitFor();

  const held = new Promise<() => void>((resolve) => (onPress = resolve));
  await page.keyboard.press('ArrowRight');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  const deliver = await held;
  await colleague.command(CUT);
  await colleague.command(HEAL);
  deliver();
  await page.getByRole('alert').filter({ hasText: 'your press changed nothing' }).waitFor();
  const entries = colleague.line.all('entries').flatMap((event) => event.entries);
  expect(entries.filter(({ command }) => command.kind === 'cut')).toHaveLength(1);
});
