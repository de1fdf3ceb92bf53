import { expect, test } from 'vitest';
import { requesterNames } from '#client/src/features/report/requester-names.ts';
import { instructorRef } from '#shared/classroom/requesters.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { readRecording } from '#shared/recording/read.ts';
import { openClass, startApp } from '../support/app.ts';
import { connectInstructor, join, newRef } from '../support/browser-line.ts';

const request = { kind: 'write', key: 'colour', value: 'red' } as const;
const sit = { kind: 'seat', node: 'n1', by: 'student' } as const;
const leave = { kind: 'seat', node: 'n1', by: 'bot' } as const;
const write = { kind: 'operate', node: 'n1', operation: request } as const;

/** All at the same virtual time, as when a class is paused. */
function entries(...steps: (Command | [Command, string | null])[]): Entry[] {
  return steps.map((step, index) => {
    const [command, ref] = Array.isArray(step) ? step : [step, newRef()];
    return { seq: index + 1, at: 0, command, ref };
  });
}

test('a student gets neither the requests of the one before nor those of a bot or the instructor', () => {
  const steps = entries(
    sit,
    write,
    leave,
    [write, null],
    sit,
    write,
    [write, instructorRef(newRef())],
    write,
  );
  expect(requesterNames(steps, { n1: 'Ben' })).toEqual({ 'n1-3': 'Ben', 'n1-5': 'Ben' });
});

test('nobody is named at a node that is or was shared', () => {
  expect(requesterNames(entries(sit, write, sit, write), { n1: 'Ben' })).toEqual({});
});

test('the recording of an act shows that a node is shared from the start', async () => {
  const { url } = await startApp();
  const room = await openClass(url);
  const teacher = await connectInstructor(url, room.code, room.secret);
  const students = [];
  for (const name of ['Ana', 'Ben', 'Cem', 'Dev']) students.push(await join(url, room.code, name));
  const cue = { kind: 'act', forms: [{ system: 'etcd', nodes: 3 }], overflow: 'share' };
  expect(await teacher.request('cue', { ref: newRef(), cue } as never)).toEqual({ ok: true });
  for (const { line } of students) {
    await line.next('seat', ({ nodes }) => nodes.length === 3);
    await line.request('operate', { ref: newRef(), request });
  }
  await teacher.request('everywhere', { ref: newRef(), command: { kind: 'end' } });
  const { recording } = readRecording(await (await fetch(`${url}/api/recordings/${room.id}-2-1`)).text());
  const names = requesterNames(recording?.entries ?? [], { n1: 'Dev', n2: 'Ben', n3: 'Cem' });
  expect(names).toEqual({ 'n2-1': 'Ben', 'n3-1': 'Cem' });
});
