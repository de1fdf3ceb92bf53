import { expect, test } from 'vitest';
import { SteppedClock } from '#scripts/support/storyboard/stepped-clock.ts';
import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { assess } from '#shared/analysis/situation.ts';
import { canvasHeadline } from '#shared/boards/canvas/headline.ts';
import { CATCH_UP_MAX_MS } from '#shared/round/network.ts';
import { stepAfter, stepBefore } from '#shared/round/steps.ts';
import { unpackSimulation } from '#shared/wire/whole.ts';
import { PaintingClass, refusal, viewOf } from '../canvas/painting-class.ts';
import { RegionsClass } from '../canvas/regions/regions-class.ts';
import { ShoppingClass } from '../shop/shopping-class.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, connectScreen, connectStudent, join, newRef } from '../support/browser-line.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import type { VirtualClass } from '../teaching/virtual-class.ts';
import { PlainClass } from './plain-class.ts';

const OK = { ok: true };
const stepsOf = (room: VirtualClass) => room.teacher.latest['steps'].steps;
const pastOf = (room: VirtualClass) => room.wall.latest['look-back'].past;

async function lookBack(room: VirtualClass, step: string | null) {
  expect(await room.cue({ kind: 'look-back', act: room.teacher.latest['steps'].act, step })).toEqual(OK);
  const past = pastOf(room);
  return past && { ...past, simulation: unpackSimulation(past.header, past.state) };
}

test('Back shows each step of a round as it ended, and changes nothing', async () => {
  const painting = await PaintingClass.open('etcd', 4, 5);
  const { room } = painting;
  const headlineAt = ({ view, simulation }) => canvasHeadline(view.canvas, simulation, assess(simulation));
  const headlineNow = () => headlineAt({ view: { canvas: painting.round }, simulation: painting.simulation });
  expect(stepsOf(room)).toBeNull();
  await painting.move('clear');
  await painting.tap(6000);
  const warmUp = painting.round.picture;
  await painting.move('predict');
  await painting.vote();
  await painting.command(CUT);
  await painting.tap(4000);
  await room.pass(25_000);
  const cut = headlineNow();
  await painting.heal();
  const heal = headlineNow();
  await painting.move('reveal');
  await room.until(() => Object.keys(painting.round.findings).length > 0);
  await room.pass(1000);
  const state = () => [
    room.commands(),
    room.medium.sides.get(room.classroom.id),
    painting.round,
    room.students.map(viewOf),
  ];
  const before = state();

  const visited = {};
  for (let step = stepBefore(stepsOf(room)); step !== null; step = stepBefore(stepsOf(room)))
    visited[step] = await lookBack(room, step);
  expect(Object.keys(visited)).toEqual(['heal', 'cut', 'predict', 'warm-up']);
  expect(cut.kind).toBe('blocked');
  expect([headlineAt(visited['cut']), headlineAt(visited['heal'])]).toEqual([cut, heal]);
  expect(visited['predict'].question).toMatchObject({
    is: 'revealed',
    counts: [[1, 1, 1, 1]],
    right: null,
    why: null,
  });
  expect(isPartitioned(visited['predict'].simulation.world)).toBe(false);
  expect(visited['warm-up'].view.canvas).toMatchObject({ phase: 'warm-up', picture: warmUp });

  const forward = [];
  while (stepsOf(room).shown !== null) forward.push((await lookBack(room, stepAfter(stepsOf(room))))?.step);
  expect(forward).toEqual(['predict', 'cut', 'heal', undefined]);
  expect(state()).toEqual(before);
  expect(await room.cue({ kind: 'look-back', act: 1, step: 'merge' })).toEqual(
    refusal('no such earlier step'),
  );
});

test('the wall returns to the present when the class moves on, and a hidden picture stays hidden', async () => {
  const painting = await PaintingClass.inPartition('last-write-wins');
  const { room } = painting;
  await lookBack(room, 'predict');
  // Phones stay live.
  await painting.paintOnBothSides(1);
  expect(pastOf(room).step).toBe('predict');
  await painting.healAndReveal();
  expect(pastOf(room)).toBeNull();

  await painting.move('hide');
  expect((await lookBack(room, 'cut')).view.canvas.isHidden).toBe(true);
  await painting.command({ kind: 'isolate', node: 'n1' });
  expect(pastOf(room)).toBeNull();
  await painting.command(HEAL);
  await lookBack(room, 'cut');
  await room.cue({ kind: 'ask', question: { text: 'Why?', choices: [{ text: 'a' }, { text: 'b' }] } });
  expect(pastOf(room)).toBeNull();
  await painting.move('predict');
  expect(stepsOf(room)).toMatchObject({ current: 'predict', earlier: [] });
});

test('the other boards have steps to look back at, without their results', async () => {
  const regions = await RegionsClass.planning(6);
  await regions.play(regions.plans.isolation);
  expect(stepsOf(regions.room)).toMatchObject({
    current: 'plans',
    earlier: ['predict', 'cut', 'heal', 'result'],
  });
  expect((await lookBack(regions.room, 'result')).view.canvas.regions.outcomes).toBeNull();

  const shop = await ShoppingClass.small({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' });
  await shop.command(CUT);
  await shop.tap(2000);
  await shop.healAndReveal();
  expect(stepsOf(shop.room).all).toEqual(['design', 'warm-up', 'cut', 'heal', 'result', 'compare']);
  expect((await lookBack(shop.room, 'warm-up')).view.round.content).toMatchObject({
    trip: { number: 1 },
    result: null,
  });
  expect((await lookBack(shop.room, 'cut')).view.round.content).toMatchObject({
    trip: { number: 2 },
    result: null,
  });

  const plain = await PlainClass.open('cassandra');
  // While time is paused, the cut and the heal have the same virtual time.
  for (const command of [{ kind: 'hold', held: true }, CUT, HEAL]) await plain.command(command);
  expect(isPartitioned((await lookBack(plain.room, 'cut')).simulation.world)).toBe(true);
  expect(isPartitioned((await lookBack(plain.room, 'warm-up')).simulation.world)).toBe(false);
});

test('over sockets, Back, a what-if and the saved notice outlast a restart or end with it', async () => {
  const clock = new SteppedClock();
  const wait = <T>(work: Promise<T>) => clock.during('the server', work);
  let server = await startApp({ clock });
  const { code, secret } = await wait(openClass(server.url, { workload: 'canvas' }));
  const students = await wait(Promise.all([1, 2, 3, 4].map(() => join(server.url, code))));
  let teacher = await wait(connectInstructor(server.url, code, secret));
  let wall = await wait(connectScreen(server.url, code));
  const latest = (event: string, line = wall) => line.all(event).at(-1);
  const cue = (cue: object, more = {}, line = teacher) =>
    wait(line.request('cue', { ref: newRef(), cue, ...more }));
  const move = (move: string) =>
    cue({ kind: 'canvas', move, picture: latest('canvas').canvas.picture.number });
  const command = (command: object) => wait(teacher.request('command', { ref: newRef(), command }));
  const reach = (what: string, isSo: () => unknown) => clock.until(what, () => Boolean(isSo()));
  async function restart(): Promise<void> {
    await wait(server.stop());
    server = await wait(startApp({ clock, folder: server.folder }));
    teacher = await wait(connectInstructor(server.url, code, secret));
    wall = await wait(connectScreen(server.url, code));
    for (const student of students)
      student.line = await wait(connectStudent(server.url, code, student.token));
    await reach('the views', () => latest('canvas') && latest('revision', teacher));
  }

  await reach('the lobby', () => latest('canvas'));
  await move('predict');
  await clock.pass(4000);
  await command(CUT);
  await reach('the cut', () => latest('canvas').canvas.phase === 'paint');
  const picture = latest('canvas').canvas.picture.number;
  await wait(
    Promise.all(
      students.flatMap(({ line }, cell) => [1, 2].map(() => line.request('paint', { picture, cell }))),
    ),
  );
  await clock.pass(12_000);
  await command(HEAL);
  // A result that is revealed while a stroke that timed out can still take effect is not final.
  await clock.pass(CATCH_UP_MAX_MS);
  for (let tries = 0; tries < 30 && !(await move('reveal')).ok; tries++) await clock.pass(2000);
  expect(await cue({ kind: 'look-back', act: 1, step: 'cut' })).toEqual(OK);
  await reach('the earlier step', () => latest('look-back').past?.step === 'cut');
  const { past } = latest('look-back');

  await restart();
  expect(latest('look-back').past).toBeNull();
  const { finalResults } = latest('canvas').canvas;
  await cue({ kind: 'look-back', act: 1, step: 'cut' });
  await reach('the earlier step', () => latest('look-back').past);
  expect(latest('look-back').past).toEqual(past);

  // A second teacher presses on what their console showed before the first one's press.
  const second = await wait(connectInstructor(server.url, code, secret));
  await reach('the second console', () => latest('revision', second));
  const revision = latest('revision', second);
  const seen = { console: newRef(), press: 1, revision, noticed: revision.presses };
  await cue({ kind: 'look-back', act: 1, step: null });
  expect(await cue({ kind: 'try-what-if', act: 1, id: 'crashes' }, { seen }, second)).toMatchObject({
    ok: false,
  });

  expect(await cue({ kind: 'try-what-if', act: 1, id: 'equal-sides' })).toEqual(OK);
  await restart();
  expect(latest('canvas').canvas).toMatchObject({
    phase: 'predict',
    whatIf: { id: 'equal-sides', result: null },
  });
  expect(await cue({ kind: 'end-what-if', act: 2 })).toEqual(OK);
  await reach('the return', () => latest('canvas').act === 3);
  expect(Object.values(latest('canvas').canvas.finalResults)).toEqual(Object.values(finalResults));

  await cue({ kind: 'saved-notice', shown: true });
  await reach('the notice', () => latest('classroom').isFinishedForToday);
  await wait(connectInstructor(server.url, code, secret));
  await reach('the next meeting', () => !latest('classroom').isFinishedForToday);
  expect(server.journal.filter((line) => /"level":[56]0/.test(line))).toEqual([]);
});
