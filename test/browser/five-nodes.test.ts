import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { pdfPath } from '../slides/pdfs.ts';
import { chooseFile } from '../slides/slide-pages.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { expectFewControls, largeButton } from '../support/dashboard.ts';
import { addLayoutChecks, expectSoundLayout } from '../support/layout-check.ts';

const stage = new SteppedStage();
/** Longer than a request's timeout, and than an election. */
const SETTLE_MS = 8000;

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: typeof name === 'string' });

async function teachPdf() {
  const page = await stage.newPage({ viewport: { width: 1366, height: 768 } });
  const plan = JSON.stringify({ version: 2, id: 'mine', title: 'Replication', items: [] });
  await page.goto(`http://127.0.0.1:${stage.server.port}/icon.svg`);
  await page.evaluate((json) => localStorage.setItem('quorum-call:plan:mine', json), plan);
  await page.goto(new URL('/plan/mine?edit', page.url()).href);
  await chooseFile(page, /^Slides from a PDF…/, pdfPath('lecture'));
  await page.getByText('lecture.pdf', { exact: true }).waitFor();
  await button(page, 'Done').click();
  const opening = page.waitForResponse('**/api/classrooms');
  await button(page, 'Teach').click();
  return { page, opened: stage.enter(await (await opening).json()) };
}

test('a teacher answers four questions on five nodes, each from a slide and back', async () => {
  const { page, opened } = await teachPdf();
  const wall = await stage.newPage({ viewport: { width: 1280, height: 720 } });
  await addLayoutChecks(wall.context());
  await wall.goto(new URL(opened.room.screenUrl, opened.origin).href);
  const phone = await opened.student('Ngozi');

  /** A press that comes too soon after the last one is ignored. */
  async function lead(label: string | RegExp): Promise<void> {
    const large = largeButton(page).filter({ hasText: label });
    await large.waitFor();
    await page.evaluate('new Promise((resolve) => setTimeout(resolve, 510))');
    await stage.clock.request(() => large.click());
  }
  async function at(node: string, action: string | RegExp): Promise<void> {
    const panel = page.getByRole('region', { name: 'Node faults' });
    await page
      .getByRole('button', { name: new RegExp(`^${node}, `) })
      .first()
      .click();
    await panel.getByRole('heading', { name: new RegExp(`^${node}:`) }).waitFor();
    await stage.clock.request(() => button(page, action).and(panel.locator('button')).click());
    await stage.clock.pass(SETTLE_MS);
  }
  async function look(state: string, headline: RegExp): Promise<void> {
    await expect.poll(() => wall.locator('[data-wall]').innerText()).toMatch(headline);
    await wall.getByRole('button').first().focus();
    await expectSoundLayout(wall, `five nodes ${state}`);
    if (process.env.SCREENSHOTS)
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/console ${state}.png` });
  }
  async function onFiveNodes(name: string, play: () => Promise<RegExp>): Promise<void> {
    await wall.locator('[data-pdf-page][alt="Slide 2"]').waitFor();
    await stage.clock.request(() => button(page, 'Five nodes').click());
    await stage.clock.pass(SETTLE_MS);
    await phone.getByText('Your teacher is trying something on five nodes.').waitFor();
    const result = await play();
    await stage.clock.pass(2000);
    await look(`${name} result`, result);
    await wall.locator('[data-node="n5"]').first().waitFor();
    // None of these faults ran between the groups.
    await expectNow(wall.locator('[data-stage]').getByText('healed', { exact: true }).count()).toBe(0);
    await lead('Return to the slides');
  }
  async function healAndReveal(): Promise<void> {
    await lead('Heal the network');
    await stage.clock.pass(3 * SETTLE_MS);
    await lead(/^Reveal/);
  }
  const revealCrashes = () => stage.clock.request(() => button(page, /^Reveal/).click());

  await lead('Next: your slides');
  await lead('Next slide');

  await onFiveNodes('leader', async () => {
    await look('start', /red/);
    await expectFewControls(page);
    const isolate = button(page, /^Isolate n\d$/);
    const leader = (await isolate.innerText()).slice(-2);
    await stage.clock.request(() => isolate.click());
    await at(leader, /^Write/);
    await at(leader === 'n1' ? 'n2' : 'n1', /^Write/);
    await look('leader', new RegExp(`can write\\. ${leader} cannot`));
    await healAndReveal();
    return new RegExp(`gave up availability.*\\. ${leader} reached no majority`, 's');
  });

  await onFiveNodes('two crash', async () => {
    for (const node of ['n4', 'n5']) await at(node, /^Crash, keep/);
    await at('n1', /^Write/);
    await at('n2', 'Read');
    await look('two crash', /3 of 5/);
    await revealCrashes();
    return /harmed nobody|no harm/i;
  });

  await onFiveNodes('three crash', async () => {
    for (const node of ['n3', 'n4', 'n5']) await at(node, /^Crash, keep/);
    await at('n1', /^Write/);
    await look('three crash', /2 of 5/);
    await revealCrashes();
    return /Crashes did the harm.*n1 reached no majority/s;
  });

  await onFiveNodes('one way', async () => {
    await at('n1', 'n3');
    for (const node of ['n1', 'n3']) await at(node, /^Write/);
    await wall.getByText('blocked: n1 → n3', { exact: true }).waitFor({ state: 'attached' });
    await look('one way', /n1: 4 of 5.*n3: 4 of 5/s);
    await healAndReveal();
    return /harmed nobody|gave up/;
  });
  await wall.locator('[data-pdf-page][alt="Slide 2"]').waitFor();
});
