import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { t } from '#client/src/features/cluster-setup/messages.ts';
import { bothSaidYes } from '#shared/lessons/english/05-both-said-yes.ts';
import { expectAccessible } from '../support/axe.ts';
import { join as joinOnPhone, PHONE } from '../support/browser.ts';
import { join, newRef, type Seated } from '../support/browser-line.ts';
import { nextButton } from '../support/browser-next.ts';
import { expectNow } from '../support/browser-now.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { teach } from '../support/browser-teacher.ts';
import {
  cutNetwork,
  endClass,
  expectFewControls,
  expectSameAsWall,
  fromMenu,
  healNetwork,
  notesOf,
  showAllControls,
  showControlGroup,
  tryWhatIf,
} from '../support/dashboard.ts';
import { sweepCases, sweepRow } from '../support/sweep.ts';
import { Teacher } from '../support/teacher.ts';

const stage = new SteppedStage();
const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const TABLET = { viewport: { width: 1024, height: 768 }, reducedMotion: 'reduce', hasTouch: true } as const;

/** After a heal, messages wait for their retransmission. */
const CATCH_UP_MS = 10_000;
const CLASSES = [
  [5, { ...LAPTOP, hasTouch: true }],
  [12, { ...LAPTOP, hasTouch: true }],
  [100, TABLET],
];

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const says = (page: Page, text: string): Promise<void> =>
  page.getByRole('region', { name: 'Cluster status' }).getByText(text).first().waitFor();

async function changeSystem(page: Page, title: string, workload?: string): Promise<void> {
  await showControlGroup(page, 'Analysis');
  await button(page, 'Change system').click();
  const dialog = page.getByRole('dialog', { name: 'Change system' });
  const system = dialog.getByRole('radio', { name: title });
  await button(page, 'Start this system').waitFor();
  if (!(await system.isVisible())) await dialog.getByText(t('families.textbook')).first().click();
  await system.check();
  if (workload !== undefined) await dialog.getByRole('radio', { name: workload }).press('Space');
  await button(page, 'Start this system').click();
  await page.getByText(`${title} · `).waitFor();
  await button(page, 'All controls').click();
}

test.each(sweepCases(CLASSES, ([size]) => size === 5))(
  'with a finger and %i students, the colour and the cart show all three outcomes',
  async (size, device) => {
    const opened = await stage.open({ system: 'etcd', nodes: size, overflow: 'share' });
    const page = await opened.page(opened.room.consoleUrl, device);
    const teacher = await Teacher.at(page);
    const { code } = opened.room;
    const students: Seated[] = await stage.clock.together(() =>
      Promise.all(
        Array.from({ length: size - 1 }, (_, i) =>
          join(opened.origin, code, `${['Ada', 'Ben', 'Cem'][i % 3]} ${i}`),
        ),
      ),
    );
    const phone = await opened.page(`/j/${code}`, { ...PHONE, hasTouch: true });
    await joinOnPhone(phone, 'Zoe');
    const wall = await opened.page(`/screen/${code}`, LAPTOP);

    /** Cuts between the groups, and has a student on each side send a request. */
    async function cutAndSend(kind: 'write' | 'add', key: string, values: readonly string[]): Promise<void> {
      await page.getByText(`${size} of ${size} here`).waitFor();
      // In the lobby, only “All controls” shows the cluster.
      await showAllControls(page);
      await teacher.node('n1').waitFor();
      await teacher.swipeBetween('A', 'B');
      await button(page, 'Heal the network').waitFor();
      await button(page, 'All controls').click();
      await phone.getByRole('region', { name: 'Your copy' }).getByText('Nothing on your node yet').waitFor();
      // A write during an election may time out.
      await stage.clock.pass(4000);
      await wall
        .getByText(/B can write\.|Split brain/)
        .first()
        .waitFor();
      for (const [i, group] of ['A', 'B'].entries()) {
        if (await phone.getByRole('banner').getByText(`Group ${group}`).isVisible()) {
          await stage.clock.request(() => button(phone, new RegExp(`^${kind} ${values[i]}`, 'i')).tap());
          await phone
            .getByText(/was saved|was added|Waiting|We don’t know/)
            .first()
            .waitFor();
          continue;
        }
        const student = students.find(({ line }) => line.all('class').at(-1)?.group === group);
        const sent = student?.line.request('operate', {
          ref: newRef(),
          request: { kind, key, value: values[i] },
        });
        expect(await sent).toMatchObject({ ok: true });
      }
      await expectFewControls(page);
    }

    /** A small cluster is one picture of its nodes, and a larger one has a card for each group. */
    async function expectSidesToHold(inA: string, inB: string): Promise<void> {
      if (size === 5) return page.getByRole('img', { name: new RegExp(`${inA}[^]*${inB}`) }).waitFor();
      await page.locator('[data-frame="A"] [data-side]').getByText(inA).waitFor();
      await page.locator('[data-frame="B"] [data-side]').getByText(inB).waitFor();
    }

    async function heal(): Promise<void> {
      await stage.clock.request(() => teacher.tapCut());
      await stage.clock.pass(CATCH_UP_MS);
    }

    await cutAndSend('write', 'colour', ['blue', 'green']);
    await says(page, 'No quorum');
    await page.locator('[data-stage]').getByText('OK', { exact: true }).filter({ visible: true }).waitFor();

    await changeSystem(page, 'Textbook: last write wins');
    await cutAndSend('write', 'colour', ['blue', 'green']);
    await says(page, 'Split brain');
    await expectSidesToHold('blue', 'green');
    // The term is there from the cut onwards, but this sentence only once both sides have written.
    await says(page, 'each without asking the other');
    await heal();
    await teacher.press(button(page, 'Show what was replaced'));
    await wall.getByText(/blue\s+n\d+ wrote it and was told OK/).waitFor();
    await phone.getByRole('region', { name: 'Your copy' }).getByText('green').waitFor();

    await changeSystem(page, 'Textbook: vector clocks', 'Shopping cart');
    await cutAndSend('add', 'cart', ['bread', 'cheese']);
    await expectSidesToHold('bread', 'cheese');
    await heal();
    await says(page, 'Conflicts');
    await expect
      .poll(() => page.getByRole('button', { name: /holds 2 conflicting versions/ }).count())
      .toBe(size);
    await phone.getByText('The class will merge it together.').waitFor();

    await teacher.press(button(page, 'Merge together'));
    await phone.getByRole('checkbox', { name: /^bread/ }).tap();
    await button(phone, 'Propose this').tap();
    await phone.getByText('Proposed.').waitFor();
    await stage.clock.together(() =>
      Promise.all(
        students.map(({ line }, i) =>
          line.request('propose', { merge: 1, keep: i % 4 === 0 ? ['bread', 'cheese'] : ['bread'] }),
        ),
      ),
    );
    await wall.getByText(`${size} of ${size} proposed`).waitFor();
    await expectFewControls(page);
    for (const screen of [phone, wall]) await expectAccessible(screen);
    await teacher.press(button(page, 'Write the class’s choice'));
    for (const [name, lost] of [
      ['The class', '“Add cheese”'],
      ['Last write wins', '“Add bread”'],
      ['Union (keep all)', 'none'],
    ])
      await wall.getByRole('region', { name }).getByText(`Confirmed writes lost: ${lost}`).waitFor();
    await notesOf(page).getByText('The class’s merge kept bread. It lost “Add cheese”.').waitFor();
    await page
      .getByText(/merged, and 1 confirmed write was lost: “Add cheese”/)
      .first()
      .waitFor();
    await teacher.press(button(page, 'Reveal'));
    await wall.getByRole('heading', { name: 'This system gave up consistency.' }).waitFor();
    const isInB = await phone.getByRole('banner').getByText('Group B').isVisible();
    await phone
      .getByText(isInB ? 'It was confirmed, then lost. The merge undid it.' : 'It was kept.')
      .waitFor();
    for (const screen of [phone, wall]) await expectAccessible(screen);
    await button(phone, 'Back to your copy').tap();
    await button(phone, 'Add cheese').waitFor();
    expect(teacher.presses).toBe(9);
  },
);

test('the guide tells, asks, grades and leads on, and the wall looks back while the class plays on', async () => {
  const opened = await stage.open({ system: 'last-write-wins', workload: 'key-value', nodes: 5 });
  const [page, wall] = [await opened.page(opened.room.consoleUrl, LAPTOP), await opened.wall()];
  await page.getByText('Open the wall, and let the students join.').waitFor();
  const students = await stage.clock.together(() =>
    Promise.all(['Ada', 'Ben', 'Cem'].map((name) => join(opened.origin, opened.room.code, name))),
  );
  const guideSays = (text: string | RegExp) => page.getByRole('main').getByText(text).first().waitFor();

  async function vote(question: number, choices: readonly number[]): Promise<void> {
    await button(page, 'Put to the vote').click();
    await wall.getByText('0 of 3 answered').waitFor();
    for (const [i, choice] of choices.entries())
      await students[i]?.line.request('answer', { question, choice });
    await guideSays('3 of 3 answered');
  }

  await vote(1, [2, 2, 0]);
  await cutNetwork(page);
  await wall.locator('[data-partition]').waitFor();
  await stage.clock.request(() => button(page, 'Write on both sides').click());
  await stage.clock.pass(4000);
  await guideSays('Those on both sides: 2 of 3 predicted it.');
  await wall.getByRole('heading', { name: 'Those on both sides' }).waitFor();
  await wall.getByText('So neither side needs the other').waitFor();
  await button(page, 'Read on both sides').click();
  await wall.locator('[data-partition]').waitFor();

  await stage.clock.pass(8000);
  await page.reload();
  await guideSays('n1 read red, although green was confirmed.');
  await vote(2, [1, 0, 0]);
  await healNetwork(page);
  await stage.clock.pass(CATCH_UP_MS);
  await guideSays('One side overwrites what the other confirmed: 1 of 3 predicted it.');
  await guideSays(/“Write green” from B replaced “Write red” from A/);

  await expectFewControls(page);
  await showControlGroup(page, 'Time');
  const slider = page.getByRole('slider', { name: 'Look back' });
  const diverged = await page.getByTitle('Diverged').boundingBox();
  await slider.hover();
  await page.mouse.down();
  await page.mouse.move((diverged?.x ?? 0) + (diverged?.width ?? 0), diverged?.y ?? 0);
  await page.mouse.up();
  await slider.press('ArrowRight');
  await guideSays('2 sides accept writes and cannot reach each other.');
  await expectNow(notesOf(page).innerText()).not.toContain('The network is healed');
  await wall.getByRole('img', { name: /red[^]*green/ }).waitFor();
  await expectAccessible(page);
  for (const { line } of students) {
    expect(line.all('moment')).toEqual([]);
    const request = { kind: 'read', key: 'colour' } as const;
    expect(await line.request('operate', { ref: newRef(), request })).toMatchObject({ ok: true });
  }
  await button(page, 'Back to live').click();
  await wall.getByRole('heading', { name: 'One side overwrites what the other confirmed' }).waitFor();
  await expectNow(wall.getByText('before the question was asked').count()).toBe(0);

  await changeSystem(page, 'Textbook: vector clocks', 'Shopping cart');
  await cutNetwork(page);
  await button(page, 'Write on both sides').click();
  await guideSays(/A confirmed 1 write to cart/);
  await healNetwork(page);
  await stage.clock.pass(CATCH_UP_MS);
  await button(page, 'Reveal').click();
  await button(page, 'Watch one in slow motion').click();
  await button(page, 'Back to the result').click();
  await guideSays(/^Start a merge: /);
  await button(page, 'Compare other systems').click();
  await wall.getByRole('heading', { name: 'The same requests on 3 systems' }).waitFor();
  await button(page, 'Another round').click();
  await button(page, 'Cut the network').waitFor();
});

test('a finger cuts links, drags, crashes and cuts off single nodes, and Undo takes each back', async () => {
  const opened = await stage.open({ system: 'etcd', nodes: 5 });
  await opened.student('Zelda');
  const page = await opened.page(opened.room.consoleUrl, {
    ...TABLET,
    viewport: { width: 768, height: 1024 },
  });
  const teacher = await Teacher.at(page);
  const undo = () => teacher.press(button(page, /^Undo: /));
  const link = (state: string) =>
    page
      .locator('[data-small-map]')
      .getByRole('button', { name: `Links between Group A and Group B: ${state}` });
  await link('up').dblclick();
  await teacher.press(link('cut'));
  await showAllControls(page);
  await teacher.press(page.getByRole('radio', { name: 'One way' }));
  await teacher.press(link('up'));
  await link('one way only').waitFor();
  await undo();
  await link('up').waitFor();

  await teacher.drag('n1', 'n5');
  await button(page, /^n1, .*Group B/).waitFor();
  await undo();
  await button(page, /^n1, .*Group A/).waitFor();

  await teacher.circle('n4');
  await button(page, /^n4, .*isolated/).waitFor();
  await undo();
  await button(page, 'Cut the network').waitFor();

  await teacher.press(teacher.node('n3'));
  await teacher.press(button(page, 'Crash, keep disk'));
  await button(page, /^n3, .*crashed/).waitFor();
  await page.getByRole('region', { name: 'Cluster status' }).waitFor();
  await expectAccessible(page);
  await undo();
  await button(page, /^n3, .*crashed/).waitFor({ state: 'detached' });

  await cutNetwork(page);
  await button(page, 'Crash, keep disk').waitFor({ state: 'detached' });
  await teacher.press(teacher.node('n3'));
  await teacher.press(button(page, 'Inspect'));
  await page.getByRole('tabpanel', { name: 'Node' }).waitFor();
  await page.keyboard.press('Escape');
  await fromMenu(page, 'Present on this screen');
  await page.reload();
  await teacher.node('n1').waitFor();
  await page.getByText(opened.room.code).waitFor();
  await expectNow(page.content()).not.toMatch(new RegExp(`Zelda|${opened.room.secret}`));
});

test.each(sweepRow(['one screen', 'the presenter view'], 0))(
  'from %s, a what-if shows on the wall and leaves the slide and the vote as they were',
  async (view) => {
    const opened = await stage.open({ lesson: '05-both-said-yes' });
    const ana = await join(opened.origin, opened.room.code, 'Ana');
    const lesson = await teach(stage, opened);
    await lesson.nextUntil(() => lesson.view().slide.content.kind === 'question');
    await ana.line.request('answer', { question: 1, choice: 3 });
    const [page, wall] = [
      await opened.page(opened.room.consoleUrl, LAPTOP),
      await opened.page(opened.room.screenUrl, LAPTOP),
    ];
    const teacher = await Teacher.at(page);
    async function check(screen: string, text: string): Promise<void> {
      await wall.getByText(text).first().waitFor();
      if (view === 'one screen') await expectSameAsWall(page, wall, screen);
      await expectFewControls(page, screen);
    }
    if (view === 'one screen') await fromMenu(page, 'Present on this screen');
    await check('lesson’s question', '1 of 1 answered');

    if (view === 'one screen') {
      await showControlGroup(page, 'Analysis');
      await button(page, 'What if we cut here?').click();
      await button(page, 'All controls').click();
    } else await tryWhatIf(page, 'What if we cut here?');
    await teacher.swipeBetween('A', 'B');
    for (const screen of [page, wall]) await says(screen, 'Split brain');
    await check('what if', 'Split brain');
    await expectAccessible(page);
    await teacher.tapCut();
    await wall.locator('[data-partition]').waitFor({ state: 'detached' });
    await teacher.press(teacher.node('n1'));
    await teacher.press(button(page, 'Crash, keep disk'));
    await wall.getByRole('img', { name: /crashed/ }).waitFor();
    await page.reload();
    await button(page, /^n1, .*crashed/).waitFor();

    await page.keyboard.press('PageDown');
    await wall.getByText('1 of 1 answered').waitFor();
    await nextButton(page).filter({ hasText: 'Close the vote' }).waitFor();
    const recording = await (await fetch(`${opened.origin}/api/recordings/${opened.room.id}`)).text();
    expect(recording).toContain('"kind":"operate"');
    expect(recording).not.toMatch(/"kind":"(cut|heal|crash)"/);
    await Promise.all([page.close(), wall.close()]);
    await lesson.nextUntil(() => lesson.view().slide.content.kind === 'summary');
    const graded = ana.line.all('question').find(({ question }) => question?.is === 'graded');
    expect(graded?.question).toMatchObject({ text: bothSaidYes.question, mine: 3, right: [0, 0, 0, 1] });
  },
);

test('one screen has the wall’s text in free play, a challenge and a lesson’s lobby, and takes gestures and keys', async () => {
  const opened = await stage.open({ system: 'last-write-wins', workload: 'key-value', nodes: 5 });
  const [page, wall] = [
    await opened.page(opened.room.consoleUrl, LAPTOP),
    await opened.page(opened.room.screenUrl, LAPTOP),
  ];
  const ana = await join(opened.origin, opened.room.code, 'Ana');
  const teacher = await Teacher.at(page);
  async function check(screen: string, text: string | RegExp): Promise<void> {
    await wall.getByText(text).first().waitFor();
    await expectSameAsWall(page, wall, screen);
    await expectFewControls(page, screen);
  }
  await button(page, 'Present on this screen').click();
  await check('lobby', 'Join this class');

  await button(page, 'Put to the vote').click();
  await wall.getByText('0 of 1 answered').waitFor();
  await ana.line.request('answer', { question: 1, choice: 0 });
  await check('question', '1 of 1 answered');
  await button(page, 'Close the vote').click();
  await check('closed question', 'Join this class');
  await button(page, 'Withdraw the question').click();
  await button(page, 'Withdraw the question').waitFor({ state: 'detached' });
  await page.keyboard.press('j');
  await teacher.node('n1').waitFor();
  await teacher.swipeBetween('A', 'B');
  await button(page, 'Write on both sides').click();
  await check('split brain', 'each without asking the other');
  await expectAccessible(page);
  await teacher.tapCut();
  await wall.locator('[data-partition]').waitFor({ state: 'detached' });
  await teacher.press(teacher.node('n1'));
  await teacher.press(button(page, 'Crash, keep disk'));
  await button(page, /^n1, .*crashed/).waitFor();
  await page.keyboard.press('Escape');
  await showControlGroup(page, 'Faults');
  await button(page, /^Undo: /).click();
  await button(page, /^n1, .*crashed/).waitFor({ state: 'detached' });
  await button(page, 'All controls').click();

  await fromMenu(page, 'Set a coding challenge');
  await check('challenge', 'Press Test on your device');
  await button(page, 'End the challenge').click();

  await fromMenu(page, 'Another round or lesson…');
  await button(page, /^Writing on both sides/).click();
  await check('lesson’s lobby', 'already in');

  await endClass(page);
  await button(page, 'Presenter view').waitFor();
  await Promise.all([page.reload(), wall.reload()]);
  await wall.getByRole('link', { name: /Watch it again|Open the replay/ }).waitFor();
  await expectSameAsWall(page, wall, 'ending');
  await button(page, 'Presenter view').click();
  await page.getByRole('link', { name: 'Marks and downloads' }).waitFor();
});
