import { expect, test } from 'vitest';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { PaintingClass } from '../canvas/painting-class.ts';
import { VirtualClass } from '../teaching/virtual-class.ts';

const open = (setup: Parameters<typeof setupOf>[0]) =>
  VirtualClass.open({ form: { ...setupForm(setupOf(setup), 2), seed: 5 } }, 2);

/** The classroom file as it would be rewritten now. */
function fileOf({ medium, classroom: { id } }: VirtualClass) {
  return JSON.parse(serializeClassroomFile(parseClassroomFile(medium.sides.get(id), id)));
}

test.each([
  ['merge', 'canvas'],
  ['regions', 'regions'],
] as const)(
  'a round of %s is stored in the field canvas, and read back as the board %s',
  async (setup, board) => {
    const painting = new PaintingClass(await open(setup));
    const { room } = painting;
    await painting.move('clear');
    await painting.move('hide');
    const [act] = fileOf(room).acts;
    const { picture, budget } = painting.round;
    expect(act.canvas).toEqual({ phase: 'warm-up', picture, budget, isHidden: true, hasBots: true });
    expect(act).not.toHaveProperty('round');

    const before = room.classroom.stored.history.current.round;
    await room.restart('kill');
    expect(room.classroom.stored.history.current.round).toEqual(before);
    expect(before).toMatchObject({ board, number: picture.number });
  },
);

test('a canvas that was stored in another board’s act is ignored', async () => {
  const room = await open('shop');
  const file = fileOf(room);
  const canvas = {
    phase: 'paint',
    picture: { number: 3, size: 8 },
    budget: 2,
    isHidden: false,
    hasBots: true,
  };
  const roundWith = (round?: object) =>
    parseClassroomFile(
      JSON.stringify({ ...file, acts: [{ ...file.acts[0], round, canvas }] }),
      room.classroom.id,
    ).acts[0].round;
  expect(roundWith(file.acts[0].round)).toMatchObject({ board: 'shop', phase: 'lobby' });
  expect(roundWith()).toBeUndefined();
});

test('each board refuses the cue and the requests of the other format', async () => {
  const canvas = await open('merge');
  const request = canvas.students[0].send('round-request', { act: 1, round: 0, request: { kind: 'paint' } });
  expect((await canvas.settle(request)).message).toMatch(/another round/);
  expect(await canvas.cue({ kind: 'round', act: 1, round: 0, move: 'warm-up' })).toMatchObject({ ok: false });
  expect(canvas.wall.latest['canvas'].canvas.phase).toBe('lobby');
  expect(canvas.wall.latest).not.toHaveProperty('round');

  const shop = await open('shop');
  const messageOf = async (event: string, payload: object) =>
    (await shop.settle(shop.students[0].send(event, payload))).message;
  expect((await shop.cue({ kind: 'canvas', picture: 1, move: 'clear' })).message).toMatch(/no canvas/);
  expect(await messageOf('paint', { picture: 1, cell: 0 })).toMatch(/Painting is closed/);
  expect(await messageOf('plan', { picture: 1, cuts: [] })).toMatch(/Planning is closed/);
  expect(await messageOf('merge-cell', { picture: 1, cell: 0, keep: 'A' })).toMatch(/not merging/);
  expect(await messageOf('switch-node', { isOn: false })).toMatch(/can be switched only/);
  expect(shop.wall.latest).not.toHaveProperty('canvas');
});
