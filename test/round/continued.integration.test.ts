import { describe, expect, test } from 'vitest';
import { READS_SETUP } from '#shared/boards/reads/model.ts';
import { setupForm } from '#shared/boards/setups.ts';
import { authorOf } from '#shared/boards/canvas/picture.ts';
import { PaintingClass, viewOf } from '../canvas/painting-class.ts';
import { all } from '../shop/scripted-trip.ts';
import { ShoppingClass } from '../shop/shopping-class.ts';
import { CUT } from '../support/guided-run.ts';
import { newRef, VirtualClass, type Screen } from '../teaching/virtual-class.ts';

const OK = { ok: true };
const ownOf = (student: Screen) => student.latest['own-round'].round.content;
const nodeOf = (room: VirtualClass, { person }: Screen) => room.classroom.act.seatOf(person).node;
const operationsOf = (room: VirtualClass) =>
  room.classroom.act.first.cluster.sequencer.simulation.world.operations;

/** The student's phone dies, and they confirm on another one who they are. */
async function changePhone(room: VirtualClass, old: Screen): Promise<Screen> {
  const name = room.classroom.stored.roster.nameOf(old.person);
  old.disconnect();
  await room.pass(500);
  room.students.splice(room.students.indexOf(old), 1);
  const student = await room.join(name, undefined, true);
  await room.pass(1000);
  return student;
}

/** A class on a board that has the protocol `round`. */
function playing(room: VirtualClass) {
  const where = () => ({ act: 1, round: room.wall.latest['round'].round.number });
  return {
    async move(move: string) {
      expect(await room.cue({ kind: 'round', ...where(), move })).toEqual(OK);
      await room.pass(500);
    },
    async cut() {
      await room.settle(room.teacher.send('command', { ref: newRef(), command: CUT }));
      await room.pass(500);
    },
    async send(student: Screen, request: object) {
      const reply = await room.settle(student.send('round-request', { ...where(), request }));
      await room.pass(1000);
      return reply;
    },
  };
}

async function openAuction(): Promise<VirtualClass> {
  const room = await VirtualClass.open({ form: { ...setupForm(READS_SETUP, 4), seed: 5 } }, 4);
  await playing(room).move('warm-up');
  await room.pass(8000);
  return room;
}

describe('a student who confirms who they are on another phone', () => {
  test('is the same painter at the same node, with the same strokes left and the same partner', async () => {
    const painting = await PaintingClass.inPartition('vector-clock', 12);
    const { room } = painting;
    const [old, rival] = await painting.paintOnBothSides(0, 1);
    const [node, { budget }] = [nodeOf(room, old), viewOf(old)];
    const student = await changePhone(room, old);
    expect(nodeOf(room, student)).toBe(node);
    expect(viewOf(student).painter).toBe(old.person);
    expect(student.question).toMatchObject({ mine: null, hasEarlierVote: true });
    expect(rival.question).not.toHaveProperty('hasEarlierVote');

    await room.restart('kill');
    await room.pass(500);
    for (let cell = 2; cell < budget; cell++) expect(await painting.paint(student, cell)).toEqual(OK);
    expect(await painting.paint(student, budget)).toMatchObject({ ok: false });
    expect(new Set(painting.strokes.map(({ value }) => authorOf(value).painter)).size).toBe(2);

    await painting.healAndReveal();
    await room.pass(1000);
    expect(viewOf(student).results).toHaveLength(budget);
    expect((await room.settle(student.send('journey', {}))).requests).toHaveLength(budget);
    await painting.move('merge');
    await room.pass(1000);
    const { cell, versions } = viewOf(student).merge;
    expect(viewOf(rival).cellMerge.pair.rivals.map(({ absence }) => absence)).toEqual([null, null]);
    for (const chooser of [student, rival]) {
      const choice = { picture: painting.round.picture.number, cell, keep: versions[0] };
      expect(await room.settle(chooser.send('merge-cell', choice))).toEqual(OK);
    }
    await room.until(() => viewOf(student).cellMerge.pair.stage === 'settled');
  });

  test('keeps their budget at another node, if somebody has taken theirs', async () => {
    const painting = await PaintingClass.inPartition('last-write-wins');
    const { room } = painting;
    const [old] = await painting.paintOnBothSides(0, 1);
    const name = room.classroom.stored.roster.nameOf(old.person);
    old.disconnect();
    await room.cue({ kind: 'accept-address' });
    for (const latecomer of ['Kim', 'Lee']) await room.join(latecomer);
    const student = await room.join(name, undefined, true);
    await room.pass(1000);
    const isAtOldNode = painting.strokes[0].node === nodeOf(room, student);
    expect(isAtOldNode).toBe(false);
    expect(viewOf(student)).toMatchObject({ painter: old.person, paintedElsewhere: [0, 1] });
  });

  test('has the same errands left in the shop, where their design still counts', async () => {
    const shop = await ShoppingClass.open(4, 5);
    const { room } = shop;
    const play = playing(room);
    await play.send(room.students[0], { kind: 'design', design: all('ap') });
    const second = await changePhone(room, room.students[0]);
    expect(ownOf(second)).toMatchObject({ design: null, draft: {}, hasEarlierVote: true });
    expect(shop.view.designs).toBe(1);

    await play.move('remove-bots');
    await play.move('warm-up');
    await room.pass(4000);
    const errand = { kind: 'errand', trip: shop.view.trip.number, order: { feature: 'card' }, attempt: 1 };
    await play.send(second, errand);
    const third = await changePhone(room, second);
    expect(ownOf(third).errands.card).toMatchObject({ answer: 'ok' });
    await play.send(third, errand);
    expect(shop.operations('card')).toHaveLength(1);
  });

  test('has the same reads left in the auction', async () => {
    const room = await openAuction();
    const play = playing(room);
    const [old] = room.students;
    await play.move('predict');
    expect(await play.send(old, { kind: 'predict', prediction: 'stale-error' })).toEqual(OK);
    await play.cut();
    expect(await play.send(old, { kind: 'read', stage: 'cut', choice: 'own', number: 1 })).toEqual(OK);
    const student = await changePhone(room, old);
    expect(ownOf(student)).toMatchObject({ prediction: null, hasEarlierVote: true });
    expect(ownOf(student).sent.own).toHaveLength(1);
    expect(await play.send(student, { kind: 'read', stage: 'cut', choice: 'own', number: 2 })).toEqual(OK);
  });
});

describe('a round that was left in its cut', () => {
  async function cutWithBots(board: string): Promise<VirtualClass> {
    if (board === 'canvas') {
      const painting = await PaintingClass.inPartition('last-write-wins', 12);
      await painting.paintOnBothSides(0);
      await painting.move('add-bots');
      return painting.room;
    }
    const room = board === 'reads' ? await openAuction() : (await ShoppingClass.small(all('ap'))).room;
    await playing(room).cut();
    await playing(room).move('add-bots');
    return room;
  }

  test.each(['canvas', 'reads', 'shop'])('gets no request the next day on the %s board', async (board) => {
    const room = await cutWithBots(board);
    await room.later(24);
    const count = operationsOf(room).length;
    await room.pass(30_000);
    expect(operationsOf(room)).toHaveLength(count);
  });

  test('gets none either if the server has been running all night', async () => {
    const room = await cutWithBots('reads');
    room.hoursLater += 24;
    await room.pass(500);
    const count = operationsOf(room).length;
    await room.pass(30_000);
    expect(operationsOf(room)).toHaveLength(count);
  });

  test('goes on once a student paints, but no bot paints for one who already has', async () => {
    const painting = new PaintingClass(await cutWithBots('canvas'));
    const { room } = painting;
    const [returning] = painting.on('A');
    const absentNode = painting.strokes[1].node;
    await room.later(24);
    await room.comeBack(returning);
    expect(await painting.paint(returning, 1)).toEqual(OK);
    await room.pass(40_000);
    const byBots = painting.strokes.filter(({ node, value }) => authorOf(value).painter === node);
    expect(byBots.length).toBeGreaterThan(0);
    expect(byBots.map(({ node }) => node)).not.toContain(absentNode);
  });
});
