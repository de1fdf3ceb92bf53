import { expect, test, vi } from 'vitest';
import { openClass, startApp, until, type TestApp } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 40_000 });

const write = (value: string) => ({ kind: 'write', key: 'colour', value }) as const;

/** What the node made of an operation, by the server's own simulation. */
function valueOf({ app }: TestApp, id: string | undefined): unknown {
  return app.registry.classrooms[0]?.act.first.cluster.sequencer.simulation.world.operations.find(
    (one) => one.id === id,
  )?.value;
}

test('a student hears which operation an ask became: at a paused node, again, and in another life of the server', async () => {
  const first = await startApp();
  const room = await openClass(first.url);
  const teacher = await connectInstructor(first.url, room.code, room.secret);
  const ana = await join(first.url, room.code);
  const { node } = ana;
  const command = async (given: object) =>
    expect(await teacher.raw('command', { ref: newRef(), command: given })).toMatchObject({ ok: true });
  await command({ kind: 'operate', node, operation: write('before') });
  await command({ kind: 'pause', node });
  const refs = [newRef(), newRef()];
  const asks = refs.map((ref, i) => ana.line.request('operate', { ref, request: write(`asked ${i}`) }));
  // How much the whole class has asked is not a student's to know.
  expect(await Promise.all(asks)).toEqual([
    { ok: true, seq: 0 },
    { ok: true, seq: 0 },
  ]);
  const names = ana.line.all('operation');
  expect(names.map(({ ref }) => ref)).toEqual(refs);
  expect(valueOf(first, names[0]?.id)).toBeUndefined();
  await command({ kind: 'operate', node, operation: write('after') });
  await first.stop();

  const second = await startApp({ folder: first.folder });
  const back = await connectStudent(second.url, room.code, ana.token);
  for (const ref of refs.toReversed()) await back.request('operate', { ref, request: write('again') });
  expect(back.all('operation')).toEqual(names.toReversed());
  const again = await connectInstructor(second.url, room.code, room.secret);
  await again.request('command', { ref: newRef(), command: { kind: 'resume', node } });
  await until('the node has taken them', () => valueOf(second, names[1]?.id) !== undefined);
  expect(names.map(({ id }) => valueOf(second, id))).toEqual(['asked 0', 'asked 1']);
});
