import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { expectAccessible } from '../support/axe.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { CUT, HEAL, request } from '../support/guided-run.ts';

const stage = new SteppedStage();
const TITLES = [
  'Key–value on etcd',
  'Key–value on Textbook: last write wins',
  'Shopping cart on Textbook: vector clocks',
];

test('after a lobby, two systems and a merge, the wall, phone, replay and report go act by act', async () => {
  const opened = await stage.open({ system: 'etcd', workload: 'key-value', nodes: 5 });
  const line = await connectInstructor(opened.origin, opened.room.code, opened.room.secret);
  const phone = await opened.student('Ada');

  async function send(event: 'cue' | 'command', payload: object, ms = 0): Promise<void> {
    expect(await line.request(event, { ref: newRef(), [event]: payload } as never)).toMatchObject({
      ok: true,
    });
    await stage.clock.pass(ms);
  }
  const startAct = (system: string, workload: string) =>
    send('cue', { kind: 'act', forms: [{ system, workload, nodes: 5 }], overflow: 'share' }, 3000);

  for (const system of ['etcd', 'last-write-wins']) {
    await startAct(system, 'key-value');
    await send('cue', {
      kind: 'ask',
      question: { text: `Trust ${system}?`, choices: [{ text: 'Surely' }, { text: 'Hardly' }] },
    });
    await phone.getByText('Surely').click();
    await phone.getByText(/^Your answer is in/).waitFor();
    await send('cue', { kind: 'dismiss' });
    await send('command', CUT, 4000);
    await send('command', request('n1', 'write', 'colour', 'red'));
    await send('command', request('n5', 'write', 'colour', 'green'));
    for (const node of ['n1', 'n5'])
      await send('command', { kind: 'operate', node, operation: { kind: 'read', key: 'colour' } });
    await stage.clock.pass(2000);
    await send('command', HEAL, 3000);
  }

  await startAct('vector-clock', 'cart');
  await send('command', request('n5', 'add', 'cart', 'bread'));
  await send('command', CUT);
  await phone.getByRole('button', { name: 'Remove bread' }).click();
  await phone.getByRole('button', { name: 'Add bread' }).waitFor();
  const otherSide = (await phone.getByRole('banner').getByText('Group B').isVisible()) ? 'n1' : 'n5';
  await send('command', request(otherSide, 'add', 'cart', 'figs'));
  await send('command', HEAL, 3000);
  await phone.getByText('The class will merge it together.').waitFor();
  const wall = await opened.wall();
  await send('cue', { kind: 'start-merge', cluster: `${opened.room.id}-4-1`, key: 'cart' });
  await phone.getByRole('checkbox', { name: /You sent “Remove bread”/, checked: false }).click();
  await phone.getByText('This proposal would undo it.').waitFor();
  await expectNow(phone.getByText('You sent').count()).toBe(1);
  await phone.getByRole('checkbox', { name: /figs/ }).check();
  await phone.getByRole('button', { name: 'Propose this' }).click();
  await wall.getByText('1 of 1 proposed').waitFor();
  await expect.poll(() => wall.getByRole('region', { name: /^Version/ }).count()).toBe(2);
  await expectNow(wall.getByRole('main').innerText()).not.toMatch(/remove|lost|to keep/i);
  await send('cue', { kind: 'end-merge', merge: 1, write: 'class' }, 2000);
  await wall
    .getByRole('region', { name: 'The class' })
    .getByText('Confirmed writes lost: “Remove bread”')
    .waitFor();

  await send('command', { kind: 'end' });
  await wall.getByText(/and the reverse. The CAP theorem/).waitFor();
  await expectNow(wall.getByRole('main').getByRole('region').allInnerTexts()).toEqual([
    expect.stringMatching(/etcd.*Kept consistency.*Gave up availability.*2 of 4/s),
    expect.stringMatching(/Gave up consistency.*1 stale read.*Kept availability.*4 of 4/s),
    expect.stringMatching(/1 confirmed write lost.*1 conflict.*Kept availability/s),
  ]);
  await expectAccessible(wall);
  await expect
    .poll(() => phone.getByRole('list', { name: 'Chapters' }).innerText())
    .toMatch(/^Key–value on etcd.*Trust etcd.*last write wins.*Trust last-write-wins.*vector clocks/s);

  const teacher = await opened.page(opened.room.consoleUrl, { viewport: { width: 1366, height: 768 } });
  const links = teacher.getByRole('list', { name: 'Chapters' }).getByRole('link');
  await expect.poll(() => links.allInnerTexts()).toEqual(TITLES);
  await teacher.goto(opened.origin + (await links.last().getAttribute('href')));
  const chapters = teacher.getByRole('navigation', { name: 'Chapters' });
  await expectNow(chapters.locator('[aria-current]').innerText()).toBe(TITLES[2]);
  await chapters.getByRole('button', { name: TITLES[1] }).click();
  await teacher.getByRole('button', { name: 'Inspect' }).click();
  await teacher.getByRole('radio', { name: 'Files' }).check();
  const save = teacher.getByRole('button', { name: 'Report (HTML)' });
  const [download] = await Promise.all([teacher.waitForEvent('download'), save.click()]);
  const file = `${await download.path()}.html`;
  await download.saveAs(file);

  await teacher.goto(pathToFileURL(file).href);
  await expect
    .poll(() => teacher.locator('[data-chapter] > :first-child > h2').allInnerTexts())
    .toEqual(TITLES);
  const splitBrain = teacher.locator('.act').nth(1);
  await expectNow(splitBrain.getByRole('heading', { name: /Trust/ }).allInnerTexts()).toEqual([
    '2. Trust last-write-wins?',
  ]);
  await expectNow(splitBrain.getByRole('cell', { name: 'A', exact: true }).count()).toBe(1);
  await expectNow(splitBrain.innerText()).not.toContain('the later time stays');
  for (const [index, name] of [/etcd/, /last write wins/].entries()) {
    await teacher.getByRole('link', { name: 'Open the replay' }).nth(index).click();
    await teacher.getByRole('heading', { level: 1, name }).waitFor();
    await teacher.getByRole('link', { name: /Back to the report/ }).click();
  }
});
