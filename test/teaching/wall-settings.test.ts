import { expect, test } from 'vitest';
import { parseClassroomFile, serializeClassroomFile } from '#server/classrooms/state/file-format.ts';
import { VirtualClass } from './virtual-class.ts';

test('the teacher’s language reaches the wall, and outlasts the next act and a crash of the server', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
  expect(room.wall.latest['language']).toEqual({ language: null });
  await room.cue({ kind: 'language', language: 'zh-Hans' });
  await room.cue({ kind: 'ready-setup', setup: 'split-brain' });
  delete room.wall.latest['language'];
  await room.restart('kill');
  expect(room.wall.latest['language']).toEqual({ language: 'zh-Hans' });
});

test('the wall’s animations stay off in the next act and after a crash, until the teacher turns them on', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
  await room.cue({ kind: 'motion', skipped: true });
  await room.cue({ kind: 'ready-setup', setup: 'shop' });
  delete room.wall.latest['classroom'];
  await room.restart('kill');
  expect(room.wall.latest['classroom'].skipsMotion).toBe(true);
  await room.cue({ kind: 'motion', skipped: false });
  expect(room.wall.latest['classroom']).not.toHaveProperty('skipsMotion');
});

test.each([true, false])(
  'a canvas that was stored with skipsMotion %s sets the class’s switch',
  async (skipsMotion) => {
    const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
    await room.cue({ kind: 'ready-setup', setup: 'split-brain' });
    const { id } = room.classroom;
    const { sides } = room.medium;
    const current = JSON.parse(serializeClassroomFile(parseClassroomFile(sides.get(id), id)));
    const file = {
      ...current,
      version: 3,
      lessons: undefined,
      sequence: undefined,
      highestPerson: undefined,
      plan: undefined,
    };
    file.acts[1].canvas.skipsMotion = skipsMotion;
    sides.set(id, JSON.stringify(file));
    await room.restart('kill');
    expect(room.wall.latest['classroom'].skipsMotion ?? false).toBe(skipsMotion);
    await room.cue({ kind: 'motion', skipped: false });
    await room.restart('kill');
    expect(room.wall.latest['classroom']).not.toHaveProperty('skipsMotion');
  },
);

test('a later set-up opens in the lobby only if its cue asks for that', async () => {
  const room = await VirtualClass.open({ form: { system: 'single-copy', nodes: 2 } }, 1);
  await room.cue({ kind: 'ready-setup', setup: 'reads' });
  expect(room.wall.latest['round'].round.phase).toBe('warm-up');
  await room.cue({ kind: 'ready-setup', setup: 'shop', lobby: true });
  await room.restart('kill');
  expect(room.wall.latest['round'].round.phase).toBe('lobby');
  await room.cue({ kind: 'ready-setup', setup: 'split-brain' });
  await room.cue({ kind: 'ready-setup', setup: 'quorum-loss', lobby: true });
  expect(room.wall.latest['canvas'].canvas.phase).toBe('lobby');
});

test('a blank wall stays blank through a setting, and the class’s next step ends it', async () => {
  const room = await VirtualClass.open('04-one-copy', 1);
  const isBlank = () => room.wall.latest.classroom.isBlank;
  await room.cue({ kind: 'blank', shown: true });
  await room.cue({ kind: 'motion', skipped: true });
  expect(isBlank()).toBe(true);
  await room.press('next');
  expect(isBlank()).toBeUndefined();
});
