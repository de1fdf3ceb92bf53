import { render } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { describe, expect, onTestFinished, test } from 'vitest';
import WallView from '#client/src/features/wall/WallView.svelte';
import { openConnection } from '#client/src/net/connection.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import { skipTo, startRow } from '#client/src/pages/console/state/plan/start-row.ts';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import Student from '#client/src/pages/student/Student.svelte';
import { studentNodesOf } from '#shared/round/class-size.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { STUDENT_EVENTS } from '#shared/wire/student.ts';
import { POLL } from './interrupted-class.ts';
import { lesson, pause, planOf, question, round } from './plan-items.ts';
import { PlannedClass } from './planned-class.ts';

const WEEK_MS = 7 * 24 * 3600_000;
const FIRST_ROUND = round('r', 'live-class', ['quorum-loss']);

const textOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();

/** Students join until the class has this many. Nobody looks at their phones. */
async function fillClass({ room, classroom }: PlannedClass, students: number): Promise<void> {
  const hello = { wire: WIRE_VERSION, role: 'student', token: null, resume: null } as const;
  const phones = Array.from({ length: students - classroom.summary.students }, () =>
    openConnection(classroom.code, STUDENT_EVENTS, () => hello),
  );
  onTestFinished(() => phones.forEach((phone) => phone.close()));
  await room.pass(200);
  await room.settle(
    Promise.all(phones.map((phone) => phone.request('join', { ref: newRequestId(), name: null }))),
  );
  await room.pass(1000, 500);
  expect(classroom.summary.students).toBe(students);
}

/** A class in the opening lobby of a plan, with its wall and Ana's phone on the screen. */
async function openClass(items: object[], students: number) {
  const plan = planOf(items);
  const planned = await PlannedClass.open(plan);
  // The start page opens a round in this way.
  if (planned.classroom.slide === null) await planned.settle(planned.classroom.cues.overflow('share'));
  const { code, tokens } = planned.room.tab.keys;
  const ana = new StudentState(code, { value: tokens.at(-1), isShared: false });
  onTestFinished(() => ana.stop());
  await planned.pass();
  await planned.settle(ana.rename('Ana'));
  await fillClass(planned, students);
  const wall = render(WallView, { wall: planned.taught.wall }).container;
  const phone = render(Student, { student: ana }).container;
  await planned.pass();
  return { planned, rows: plan.items, ana, wall, phone };
}

function expectNoJoining({ taught }: PlannedClass, wall: Element): void {
  taught.wall.notice();
  flushSync();
  expect(taught.wall.view).not.toBe('join');
  expect(textOf(wall)).not.toMatch(/Join this class/);
  const { isLobby, notes = [], steps } = taught.activity;
  expect(isLobby, 'the console offers to open the wall').toBe(false);
  expect(JSON.stringify([notes, steps?.names])).not.toMatch(/Open the wall|scan the code|"Join"/i);
}

describe.each([5, 120])('a class of %i', { timeout: 120_000 }, (students) => {
  test.each([
    ['the live class', FIRST_ROUND, 'warm-up', 'Next: predict'],
    ['the reads round', round('r', 'live-reads'), 'warm-up', 'Next: predict'],
    ['the shop', round('r', 'live-shop'), 'design', 'Open the shop'],
  ])(
    'goes from slides and a question straight into %s, in its final cluster',
    async (_, row, phase, label) => {
      const { planned, ana, wall, phone } = await openClass([pause('a'), question('q'), row], students);
      const { classroom, taught } = planned;
      expect(textOf(wall)).toMatch(/Join this class/);
      await planned.press();
      await planned.press();
      await planned.playToEnd();
      await planned.press();

      expectNoJoining(planned, wall);
      expect([classroom.phase, taught.wall.classroom.phase]).toEqual([phase, phase]);
      const { header } = taught.clusterConsole.live.simulation;
      const node = ana.seat.nodeView.id;
      expect(taught.wall.live.simulation.header.id).toBe(header.id);
      expect(studentNodesOf(header).length).toBeGreaterThanOrEqual(students);
      expect(classroom.summary.sharing).toEqual([]);
      expect(textOf(phone.querySelector('h1'))).toBe(`${node} Ana`);
      expect(planned.button.label).toBe(label);

      await planned.press();
      expect(classroom.phase).not.toBe(phase);
      expect([taught.clusterConsole.live.simulation.header.id, ana.seat.nodeView.id]).toEqual([
        header.id,
        node,
      ]);
    },
  );

  test('sees a lesson’s title after slides, and no second join screen', async () => {
    const { planned, wall } = await openClass([pause('a'), lesson('l')], students);
    await planned.press();
    await planned.press();
    expectNoJoining(planned, wall);
    expect(planned.classroom.slide.section).toBe('lobby');
    expect(textOf(wall)).toMatch(new RegExp(`Next lesson.*${students} students are already in`));
    expect(planned.classroom.lesson.notes.act, 'the first act’s advice is to open the wall').not.toBe(1);
  });
});

test('the phones of a large class name the quorum of its five hubs', { timeout: 60_000 }, async () => {
  const { planned, phone } = await openClass([pause('a'), FIRST_ROUND], 120);
  const quorums = new Set<string>();
  const watcher = new MutationObserver(() => {
    for (const [, quorum] of textOf(phone).matchAll(/once (\d[\w ]+) have it/g)) quorums.add(quorum);
  });
  watcher.observe(phone, { subtree: true, childList: true, characterData: true });
  await planned.press();
  await planned.press();
  await planned.pass(3000);
  expect([...quorums]).toEqual(['3 of the 5 hubs']);
});

test('Three regions opens in its warm-up after a practice case', async () => {
  const practice = { id: 'c', kind: 'case', skill: 'who-can-write', level: 1 };
  const { planned, wall } = await openClass([practice, round('r', 'live-regions')], 5);
  await planned.press();
  await planned.playToEnd();
  await planned.press();
  expect([planned.onWall, planned.classroom.phase]).toEqual(['regions', 'warm-up']);
  expectNoJoining(planned, wall);
});

test.each([
  ['a round', FIRST_ROUND],
  ['a lesson', lesson('l')],
])('while the class waits for %s, no screen shows its cluster', async (_, row) => {
  const { planned, wall, phone } = await openClass([pause('a'), question('q'), row], 5);
  const { classroom, taught } = planned;
  function expectNoCluster(): void {
    expect(textOf(phone.querySelector('header'))).toBe('Ana');
    expect([textOf(phone), textOf(wall), document.title].join()).not.toMatch(
      /Round \d|Group [AB]|\bn\d|your node/,
    );
    expect(taught.activity.network).toBeNull();
    expect(taught.activity.buttons.moves.map(({ label }) => label).join()).not.toMatch(/Groups/);
  }
  expectNoCluster();
  await planned.settle(classroom.cues.interrupt(POLL));
  expectNoCluster();
  await planned.settle(classroom.cues.question('dismiss'));
  for (const shown of ['Slides a', question('q').question.text]) {
    await planned.press();
    expect(planned.onWall).toBe(shown);
    expectNoCluster();
  }
});

test('Skip to here passes the opening lobby, also to a round that the class was not waiting in', async () => {
  const { planned, rows, wall } = await openClass([pause('a'), FIRST_ROUND, round('s', 'live-reads')], 5);
  await planned.press();
  await planned.settle(skipTo(planned.classroom, rows[2]));
  expect([planned.onWall, planned.classroom.phase]).toEqual(['reads', 'warm-up']);
  expectNoJoining(planned, wall);
});

test('after Again on the slides and a restart, the round still opens in its warm-up', async () => {
  const { planned, rows, wall } = await openClass([pause('a'), question('q'), FIRST_ROUND], 5);
  await planned.press();
  await planned.press();
  await planned.playToEnd();
  await planned.settle(startRow(planned.classroom, rows[0]));
  await planned.restart();
  await planned.press();
  expect([planned.onWall, planned.classroom.phase]).toEqual(['quorum-loss', 'warm-up']);
  expectNoJoining(planned, wall);
});

test('latecomers get nodes of their own, during the slides and during the warm-up', async () => {
  const { planned } = await openClass([pause('a'), FIRST_ROUND], 5);
  const { classroom } = planned;
  await planned.press();
  await fillClass(planned, 20);
  await planned.press();
  expect([classroom.phase, classroom.summary.sharing]).toEqual(['warm-up', []]);
  await fillClass(planned, 40);
  await planned.press();
  expect([classroom.phase, classroom.summary.sharing]).toEqual(['predict', []]);
});

test('a round that begins the plan keeps its lobby', async () => {
  const { planned, wall } = await openClass([FIRST_ROUND, pause('a')], 5);
  expect(textOf(wall)).toMatch(/Join this class/);
  expect([planned.classroom.phase, planned.button.label]).toEqual(['lobby', 'Start painting']);
});

test('a round after slides has a lobby if nobody has joined yet', async () => {
  const planned = await PlannedClass.open(planOf([pause('a'), FIRST_ROUND]));
  for (const phone of planned.room.tab.phones) phone.request('leave', { keepMarks: false });
  await planned.quietly(async () => {
    await planned.press();
    await planned.press();
  });
  const { summary, phase, plan } = planned.classroom;
  expect([summary.students, phase, plan.actRow.item.id]).toEqual([0, 'lobby', 'r']);
});

test.each([
  ['in the same meeting', 0, 'warm-up'],
  ['a week later', WEEK_MS, 'lobby'],
])('Continue after a lesson, %s, opens a lobby only for a new meeting', async (_, laterMs, phase) => {
  const planned = await PlannedClass.open(planOf([lesson('l'), FIRST_ROUND]));
  await planned.playToEnd();
  await planned.restart(laterMs);
  await planned.continue();
  expect([planned.onWall, planned.classroom.phase]).toEqual(['quorum-loss', phase]);
});
