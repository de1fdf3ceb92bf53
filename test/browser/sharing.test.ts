import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { BrowserSession } from '../support/browser-session.ts';
import { BrowserClass, join } from '../support/browser.ts';
import { signInAsOperator } from '../support/browser-operator.ts';
import { expectNow } from '../support/browser-now.ts';
import { fromMenu } from '../support/dashboard.ts';
import { LOG, SHARED_HOST, startEdge, startShareableApp } from '../support/tunnel.ts';

const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;

const session = new BrowserSession();

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** A console whose lobby has been empty for a minute. */
async function openEmptyLobby(form: object) {
  // The page's clock jumps, which must not look like a lost connection.
  const server = await startShareableApp({
    root: process.cwd(),
    env: { PING_INTERVAL_MS: '60000', PING_TIMEOUT_MS: '60000' },
  });
  const { body: room } = await server.wait(request(server.url, 'POST /api/classrooms', null, form));
  const local = new BrowserClass(session.browser, server.url, room);
  const page = await local.page(room.consoleUrl, LAPTOP, (context) => context.clock.install());
  await server.wait(
    page
      .getByRole('img', { name: /QR code/ })
      .first()
      .waitFor(),
  );
  await expectNow(button(page, 'Help phones connect').count()).toBe(0);
  await page.clock.fastForward(60_000);
  await button(page, 'Help phones connect').click();
  return { server, room, page };
}

test("a teacher shares from a lesson's empty lobby, a student joins there, and the console reports a lost address", async () => {
  const { server, room, page } = await openEmptyLobby({ lesson: '05-both-said-yes' });
  await page.getByText('Traffic passes through Cloudflare').waitFor();
  const otherTab = await page.context().newPage();
  await signInAsOperator(otherTab, server.url, server.app);
  await otherTab.close();
  await button(page, 'Share through Cloudflare').click();
  await server.log(await server.nextRun(), LOG.offline);
  await page.getByText(/offline or blocks it/).waitFor();
  await expectAccessible(page);

  await button(page, 'Share through Cloudflare').click();
  const run = await server.connect();
  await page.getByText('Sharing is on').waitFor();
  await page.keyboard.press('Escape');
  await server.wait(page.getByRole('main').getByText(SHARED_HOST).waitFor());
  await fromMenu(page, 'Save your private link');
  await page.getByText('The link above works only until sharing stops.').waitFor();
  await page.keyboard.press('Escape');

  const remote = new BrowserClass(session.browser, await startEdge(run.target), room);
  const phone = await remote.page(`/replay/${room.id}`);
  await phone.getByText(/only for its own students/).waitFor();
  await phone.goto(remote.origin + room.joinUrl);
  await server.wait(join(phone, 'Ana'));
  const download = phone.waitForResponse((response) => response.url().endsWith('?whole') && response.ok());
  await phone.goto(`${remote.origin}/replay/${room.id}?tools`);
  await server.wait(download);
  await phone.close();

  server.probe.mockResolvedValue('unreachable');
  await server.clock.until('the outage', () => server.tunnel.status.state === 'failed');
  await server.wait(page.getByText('The shared address has stopped answering.').waitFor());
  await expectNow(page.getByText(/must scan the new QR code/).count()).toBe(0);
  server.probe.mockResolvedValue('reachable');
  await server.clock.until('the recovery', () => server.tunnel.status.state === 'on');
  await server.wait(page.getByText('Sharing is on').waitFor());
  await page.keyboard.press('Escape');

  run.exit();
  await server.wait(
    page
      .getByRole('alert')
      .getByText(/must scan the new QR code/)
      .waitFor(),
  );
  await page.getByText(/cloudflared stopped unexpectedly/).waitFor();
  await button(page, 'Share through Cloudflare').click();
  const second = await server.connect();
  await button(page, 'Stop sharing').click();
  await button(page, 'Stop and disconnect').click();
  await second.ended();
  expect(server.tunnel.status.state).toBe('off');
});

test("free play's empty lobby offers help too, but no sharing without the address from the terminal", async () => {
  const { page } = await openEmptyLobby({ system: 'etcd', nodes: 3 });
  await page.getByText(/printed in its terminal/).waitFor();
  await expectNow(button(page, 'Share through Cloudflare').count()).toBe(0);
});
