import { expect, test } from 'vitest';
import { request } from '../support/api.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, newRef } from '../support/browser-line.ts';

test('between meetings, the list names the recording from which the class continues, until it ends', async () => {
  const first = await startApp();
  const room = await openClass(first.url, { system: 'single-copy', nodes: 2 });
  const cue = { kind: 'act', forms: [{ system: 'single-copy', nodes: 2 }], overflow: 'share' };
  await (await connectInstructor(first.url, room.code, room.secret)).request('cue', { ref: newRef(), cue });
  await first.stop();

  const { url } = await startApp({ folder: first.folder });
  const current = async () => {
    const { recordings } = (await request(url, `GET /api/classes/${room.id}/recordings`)).body;
    return recordings.filter(({ isCurrent }) => isCurrent).map(({ id, live }) => ({ id, live }));
  };
  expect(await current()).toEqual([{ id: `${room.id}-2-1`, live: false }]);
  const teacher = await connectInstructor(url, room.code, room.secret);
  await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
  expect(await current()).toEqual([]);
});
