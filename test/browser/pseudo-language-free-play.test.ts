import type { Locator, Page } from 'playwright-core';
import { beforeEach, expect, test } from 'vitest';
import { currentEngine } from '#shared/engine/engines.ts';
import { join, newRef } from '../support/browser-line.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { askToEndClass } from '../support/dashboard.ts';
import { expectTranslatable, inPseudoLanguage, pseudo } from '../support/pseudo-language.ts';
import { cart } from '#shared/workloads/cart.ts';

const stage = new SteppedStage();
beforeEach(() => stage.keepNarration());
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const WALL = { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' } as const;
/** What people typed, and what the engine calls its systems and workloads. */
const NAMES = ['Ada', ...[...currentEngine.systems, cart].map(({ title }) => title)];

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name: pseudo(name, { exact: true }) });

test('free play has no text outside the catalogues on the wall or the console', async () => {
  const opened = await stage.open({ system: 'vector-clock', workload: 'cart', nodes: 5 });
  const { code, consoleUrl } = opened.room;
  const page = await opened.page(inPseudoLanguage(consoleUrl), LAPTOP);
  const wall = await opened.page(inPseudoLanguage(`/screen/${code}`), WALL);
  const exempt = [...NAMES];
  async function check(screen: string, ...pages: Page[]): Promise<void> {
    for (const one of pages.length > 0 ? pages : [page, wall]) {
      const name = `${one === wall ? 'wall' : 'console'} ${screen}`;
      await expectTranslatable(one, name, exempt);
    }
  }
  const shows = (screen: Page, text: string) => screen.getByText(pseudo(text)).first().waitFor();
  await shows(page, 'let the students join');
  await shows(wall, 'Scan the QR code');
  await check('lobby');
  const students = await stage.clock.together(() =>
    Promise.all(Array.from({ length: 5 }, (_, i) => join(opened.origin, code, `Ada ${i}`))),
  );

  for (const name of [
    'Show the class code',
    'Links and keys',
    'Keyboard shortcuts',
    'Ask your own question',
  ]) {
    await button(page, 'Menu').click();
    await check('menu', page);
    await button(page, name).click();
    await page.getByRole('dialog', { name: pseudo('Menu') }).waitFor({ state: 'hidden' });
    await check(name, page);
    await page.keyboard.press('Escape');
  }
  const chooseGroup = (name: string) => page.getByRole('tab', { name: pseudo(name), exact: true }).click();
  await button(page, 'All controls').click();
  await chooseGroup('Analysis');
  await button(page, 'Change system').click();
  await button(page, 'Start this system').waitFor();
  await check('change system', page);
  await page.keyboard.press('Escape');

  await button(page, 'Cut the network').click();
  await button(page, 'Heal the network').waitFor();
  for (const [group, value] of Object.entries({ A: 'bread', B: 'cheese' })) {
    const { line } = students.find((student) => student.line.all('class').at(-1).group === group);
    const request = { kind: 'add', key: 'cart', value };
    expect(await line.request('operate', { ref: newRef(), request })).toMatchObject({ ok: true });
  }
  await shows(wall, 'each without asking the other');
  await check('split brain');
  const drawers = { Faults: 'More faults', People: 'Student list', Analysis: 'Check this run' };
  for (const [group, drawer] of Object.entries(drawers)) {
    await chooseGroup(group);
    await button(page, drawer).click();
    for (const tab of await page
      .getByRole('tablist', { name: pseudo(drawer) })
      .getByRole('tab')
      .all()) {
      await tab.click();
      const name = await tab.getAttribute('id');
      if (name === 'drawer-node') await page.locator('#drawer').getByRole('combobox').selectOption('n1');
      // A worker checks the run, and its tables appear only then.
      if (name === 'drawer-judge') await page.getByRole('table', { name: pseudo('By group') }).waitFor();
      await check(name, page);
    }
    await button(page, drawer).click();
  }
  await button(page, 'Put to the vote').click();
  await shows(wall, 'of 5 answered');
  // The guide's questions are stored with the class, in English.
  const { text, choices } = students[0].line.all('question').at(-1).question;
  exempt.push(text, ...choices);
  await check('question');
  // A press that is still on its way would be taken for the next one's request, or make that press stale.
  await stage.clock.request(() => button(page, 'Close the vote').click());
  await stage.clock.request(() => button(page, 'Heal the network').click());
  await stage.clock.pass(10_000);
  await stage.clock.request(() => button(page, 'Back to the cluster').click());
  await button(page, 'Merge together').click();
  await Promise.all([shows(wall, 'of 5 proposed'), shows(page, 'of 5 proposed')]);
  await students[0].line.request('propose', { merge: 1, keep: ['bread'] });
  await shows(wall, '1 of 5 proposed');
  await check('merge');
  await button(page, 'Write the class’s choice').click();
  await shows(wall, 'The class’s merge kept');
  await check('merged');
  await chooseGroup('Time');
  await page.getByRole('slider').press('Home');
  await shows(wall, 'As it was at');
  await check('rewind');
  await button(page, 'Back to live').click();
  // Leaving the page would drop a press that the console has not sent yet.
  await wall.getByText(pseudo('As it was at')).first().waitFor({ state: 'detached' });

  await askToEndClass(page);
  await button(page, 'End the class').waitFor();
  await check('end class', page);
  await button(page, 'End the class').click();
  await Promise.all([shows(wall, 'Gave up consistency'), shows(page, 'The class has ended')]);
  await check('ended');
});

test('the tabs that have no translation are wholly English on a German console', async () => {
  const opened = await stage.open({ system: 'vector-clock', workload: 'cart', nodes: 3 });
  const { code, consoleUrl } = opened.room;
  const { line } = await stage.clock.together(() => join(opened.origin, code, 'Ada'));
  const page = await opened.page(consoleUrl.replace('#', '?lang=de#'), LAPTOP);
  await page.getByRole('button', { name: 'Alle Bedienelemente' }).click();
  await line.request('operate', { ref: newRef(), request: { kind: 'add', key: 'cart', value: 'bread' } });
  await stage.clock.pass(1000);
  await page.getByRole('tab', { name: 'Analyse' }).click();
  await page.getByRole('button', { name: 'Durchlauf prüfen' }).click();
  const panel = page.locator('[role=tabpanel][lang=en]');
  await panel.getByRole('rowheader', { name: 'refused' }).first().waitFor();
  await panel.getByText('0:00.0').first().waitFor();

  await page.getByRole('tab', { name: 'Diagramm' }).click();
  await panel.getByLabel('Table').check();
  await panel.getByText('The diagram records from when you first open it').waitFor();
  await line.request('operate', { ref: newRef(), request: { kind: 'add', key: 'cart', value: 'milk' } });
  await stage.clock.pass(1000);
  await panel.getByText('requests: add milk to cart').waitFor();
});
