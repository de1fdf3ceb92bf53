import { expect, test } from 'vitest';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { CUT, HEAL } from '../support/guided-run.ts';
import { newRef, VirtualClass } from '../teaching/virtual-class.ts';

const OK = { ok: true };
const SKIP = { kind: 'skip-wait' };
const nowIn = (room: VirtualClass) => room.classroom.act.first.cluster.sequencer.simulation.now;
const command = (room: VirtualClass, sent: object) =>
  room.settle(room.teacher.send('command', { ref: newRef(), command: sent }));

function move(room: VirtualClass, name: string) {
  const { canvas, round } = room.wall.latest;
  return room.cue(
    canvas
      ? { kind: 'canvas', move: name, picture: canvas.canvas.picture.number }
      : { kind: 'round', move: name, act: round.act, round: round.round.number },
  );
}

/** The simulated milliseconds that pass in one real second. */
async function paceOf(room: VirtualClass): Promise<number> {
  const before = nowIn(room);
  await room.pass(1000);
  return nowIn(room) - before;
}

/** After a partition of half a minute, the next retransmission is a long way off. */
async function afterLongCut(form: object, opening: string | null): Promise<VirtualClass> {
  const room = await VirtualClass.open({ form: { ...form, nodes: 5, seed: 5 } }, 1);
  if (opening !== null) expect(await move(room, opening)).toEqual(OK);
  await room.pass(4000);
  await command(room, CUT);
  await room.pass(4000);
  if (opening === null)
    await command(room, { kind: 'operate', node: 'n5', operation: { kind: 'write', key: 'x', value: 1 } });
  await room.pass(26_000);
  await command(room, HEAL);
  await room.pass(300);
  expect(await move(room, 'reveal')).toMatchObject({ reason: 'catching-up' });
  return room;
}

const FREE_PLAY = { system: 'etcd', workload: 'key-value' };

test.each([
  ['free play', FREE_PLAY, null],
  ['the canvas', setupForm(setupOf('quorum-loss'), 0), 'clear'],
])('in %s, skipping the wait reaches the reveal within four seconds', async (_, form, opening) => {
  const room = await afterLongCut(form, opening);
  expect([await room.cue(SKIP), await room.cue(SKIP)]).toEqual([OK, OK]);
  expect(await paceOf(room)).toBeGreaterThan(2000);
  await room.pass(3000);
  expect(await move(room, 'reveal')).toEqual(OK);

  expect(await room.cue(SKIP)).toEqual(OK);
  expect(await paceOf(room)).toBeLessThan(1100);
  await room.restart('kill');
  expect(room.errors).toEqual([]);
  expect(room.classroom.act.first.cluster.sequencer.health.kind).toBe('well');
});

test('a new cut ends the skip, and a paused class cannot skip', async () => {
  const room = await afterLongCut(FREE_PLAY, null);
  await command(room, { kind: 'hold', held: true });
  expect(await room.cue(SKIP)).toMatchObject({ ok: false, reason: 'other-step' });
  await command(room, { kind: 'hold', held: false });
  await room.cue(SKIP);
  await command(room, CUT);
  await room.pass(200);
  expect(await paceOf(room)).toBeLessThan(1100);
});
