import { expect, test } from 'vitest';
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
