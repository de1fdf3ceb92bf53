import { cp } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { openClass, startApp, temporaryFolder, until } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { watchedDisk } from '../support/watched-disk.ts';

/** How the folder was each time before something was written, and whether the new act had been acknowledged by then. */
type Death = { readonly folder: string; readonly isAcknowledged: boolean };

test('a server that is killed while an act begins goes on with the old one or with the new one, and everybody has a seat', async () => {
  const folder = await temporaryFolder();
  const copies = await temporaryFolder();
  const deaths: Death[] = [];
  let [isWatching, isAcknowledged] = [false, false];
  const disk = watchedDisk(async () => {
    if (!isWatching) return;
    const copy = path.join(copies, String(deaths.length));
    deaths.push({ folder: copy, isAcknowledged });
    await cp(folder, copy, { recursive: true, filter: (file) => !/lock/.test(path.basename(file)) });
  });
  const { url, app } = await startApp({ folder, disk });
  const room = await openClass(url, { nodes: 3 });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const students = [];
  for (let i = 0; i < 3; i++) students.push(await join(url, room.code));
  isWatching = true;
  const forms = [
    { system: 'dynamo', nodes: 3 },
    { system: 'etcd', nodes: 2 },
  ];
  const cue = { kind: 'act', forms, overflow: 'refuse' } as never;
  expect(await teacher.request('cue', { ref: newRef(), cue })).toEqual({ ok: true });
  isAcknowledged = true;
  await until(
    'the act before has its results',
    () => app.registry.classrooms[0]?.stored.history.results.length === 1,
  );
  isWatching = false;

  const seen = new Set<number>();
  for (const death of deaths) {
    const { url: again, app: reopened, stop } = await startApp({ folder: death.folder });
    const parts = [];
    for (const { line: _, ...student } of students) {
      const line = await connectStudent(again, room.code, student.token);
      const part = await line.next('part');
      const seat = await line.next('seat');
      parts.push(part.act);
      if (part.act === 1) expect([seat.system, seat.nodes.length]).toEqual(['etcd', 3]);
    }
    expect(new Set(parts).size, death.folder).toBe(1);
    const [act = 0] = parts;
    if (death.isAcknowledged) expect(act).toBe(2);
    seen.add(act);
    const [classroom] = reopened.registry.classrooms;
    for (const { cluster } of classroom?.act.seated ?? []) {
      const taken = Object.entries(cluster.sequencer.simulation.class.seats).filter(
        ([, { by }]) => by === 'student',
      );
      const owned = classroom?.stored.roster
        .at(cluster.id)
        .map((person) => classroom.stored.roster.placeOf(person)?.node);
      expect(taken.map(([node]) => node).sort(), death.folder).toEqual(owned?.sort());
    }
    await stop();
  }
  expect([...seen].sort()).toEqual([1, 2]);
}, 120_000);
