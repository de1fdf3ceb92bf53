import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { openSignedIn, PASSWORD, request } from '../support/api.ts';
import { expectAccessible } from '../support/axe.ts';
import { join } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { signInAsOperator } from '../support/browser-operator.ts';
import { expectNow } from '../support/browser-now.ts';
import { foundInBrowser } from '../support/leftovers.ts';

const DESKTOP = { viewport: { width: 1366, height: 768 } };

async function signIn(page: Page, password = PASSWORD): Promise<void> {
  await page.getByLabel('Teacher password').fill(password);
  await page.keyboard.press('Enter');
}

describe('a server without a password', () => {
  const stage = new SteppedStage();

  test('lists every class for the one browser that opened the address from its terminal', async () => {
    const { origin } = await stage.open({ system: 'single-copy', nodes: 3 });
    const classIn = (page: Page) => page.getByRole('link', { name: /^Class of/ });
    const hintIn = (page: Page) => page.getByText('printed in its terminal');
    const openList = (page: Page) => page.goto(`${origin}/recordings`);
    const [page, other] = [await stage.newPage(DESKTOP), await stage.newPage(DESKTOP)];

    const address = await signInAsOperator(page, origin, stage.server);
    expect(page.url()).toBe(`${origin}/`);
    await openList(page);
    await classIn(page).waitFor();
    await expectNow(hintIn(page).count()).toBe(0);

    await other.goto(address);
    await other.getByRole('dialog').getByText('works in one browser only').waitFor();
    await expectAccessible(other);
    await other.getByRole('dialog').getByRole('button', { name: 'Continue' }).click();
    await openList(other);
    await hintIn(other).waitFor();
    await expectNow(classIn(other).count()).toBe(0);

    // After a restart, the new address is pasted into a tab that shows the start page.
    await stage.server.restart(0);
    await page.reload();
    await hintIn(page).waitFor();
    await page.goto(origin);
    await page.getByRole('heading', { level: 1 }).waitFor();
    await signInAsOperator(page, origin, stage.server);
    await openList(page);
    await classIn(page).waitFor();

    const session = await page.evaluate(() => localStorage.getItem('quorum-call:operator'));
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByRole('button', { name: 'Forget the keys and sign out' }).click();
    await expect.poll(() => stage.server.operator.isSession(session)).toBe(false);
    await expectNow(foundInBrowser(page.context(), [session])).toEqual([]);
  });
});

describe('a server with a teacher password', () => {
  const stage = new SteppedStage({ INSTRUCTOR_PASSWORD: PASSWORD });
  const open = async () => stage.enter(await openSignedIn(`http://127.0.0.1:${stage.server.port}`));

  test('the list offers to sign in, says when the password is wrong, and remembers a sign-in until signing out', async () => {
    const opened = await open();
    const page = await opened.page('/recordings', DESKTOP);
    const storedClass = page.getByRole('link', { name: /^Class of/ });
    await page.getByRole('button', { name: 'Sign in' }).click();
    await signIn(page, 'not the password');
    await page.getByRole('alert').filter({ hasText: 'not the teacher password' }).waitFor();
    await expectAccessible(page);
    await signIn(page);
    await storedClass.waitFor();
    await page.reload();
    const token = await page.evaluate(() => localStorage.getItem('quorum-call:sign-in'));
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByRole('button', { name: 'Forget the keys and sign out' }).click();
    await expect.poll(async () => (await request(opened.origin, 'GET /api/classes', token)).status).toBe(401);
    await page.goto(`${opened.origin}/recordings`);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByLabel('Teacher password').press('Escape');
    await page.getByRole('link', { name: 'Sample class', exact: true }).waitFor();
    await expectNow(storedClass.count()).toBe(0);
  });

  test('signing out forgets the private links, and signing in gets the console back', async () => {
    const opened = await open();
    const { code, secret } = opened.room;
    const page = await opened.page(`/console/${code}#${secret}`, DESKTOP);
    await page.getByRole('button', { name: 'All controls' }).waitFor();
    await page.goto(`${opened.origin}/recordings`);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await signIn(page);
    await page
      .getByRole('link', { name: /^Class of/ })
      .first()
      .waitFor();
    const traces = [secret, 'quorum-call:sign-in'];
    for (const [choice, kept] of [
      ['Cancel', traces],
      ['Forget the keys and sign out', []],
    ] as const) {
      await page.getByRole('button', { name: 'Sign out' }).click();
      await page.getByRole('button', { name: choice }).click();
      await expectNow(foundInBrowser(page.context(), traces)).toEqual(kept);
    }
    await page.goto(`${opened.origin}/console/${code}`);
    await page.getByRole('button', { name: 'Recover the private link' }).click();
    await page.getByRole('button', { name: 'Create a new link' }).click();
    await signIn(page);
    await page.getByRole('button', { name: 'All controls' }).waitFor();
    await expectNow(page.getByRole('button', { name: 'Recover the private link' }).count()).toBe(0);
  });

  test('a student replays their own class without a password, and a stranger cannot', async () => {
    const opened = await open();
    const { id, code } = opened.room;
    const { token, line } = await join(opened.origin, code);
    line.close();
    const seat = { name: `quorum-call:seat:${code.replace('-', '')}`, value: token };
    const storageState = { cookies: [], origins: [{ origin: opened.origin, localStorage: [seat] }] };
    const student = await opened.page(`/recordings?class=${id}`, { ...DESKTOP, storageState });
    await student.getByRole('link', { name: 'Watch the class' }).click();
    await student.getByRole('button', { name: 'Inspect' }).click();
    await student.getByText('As seen by').waitFor();
    const stranger = await opened.page(`/replay/${id}`, DESKTOP);
    await stranger.getByLabel('Teacher password').press('Escape');
    await stranger.getByText('only for its own students').waitFor();
  });
});
