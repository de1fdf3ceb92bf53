import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import Student from '#client/src/pages/student/Student.svelte';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import { SeatToken } from '#client/src/pages/student/state/token.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { choice, Cluster, FakeConnection } from './student-support.ts';

const TOKEN = 'a-token-of-twenty-letters';
const write = { kind: 'write', key: 'colour', value: 'red' } as const;
let connection: FakeConnection;
let student: StudentState;

beforeAll(async () => {
  await MODES.load('plain');
  await Promise.all([loadRunner(ENGINE_NUMBER, choice('etcd')), loadRunner(ENGINE_NUMBER, choice('dynamo'))]);
});
beforeEach(() => localStorage.clear());
afterEach(() => {
  student.stop();
  cleanup();
  vi.useRealTimers();
});

function enter(token: string | null): void {
  new SeatToken('K7M2QD', '').value = token;
  connection = new FakeConnection();
  student = new StudentState('K7M2QD', new SeatToken('K7M2QD', ''), () => connection);
}

function part(changes: Partial<ServerPayload<'part'>>): ServerPayload<'part'> {
  return { act: 1, cluster: 1, clusters: 1, sharing: 0, ...changes };
}

function operations(): unknown[] {
  return connection.asked.filter(({ event }) => event === 'operate');
}

test('what was asked in one act is put away with it, also when the act began while the phone was away', async () => {
  enter(TOKEN);
  connection.say('part', part({}));
  connection.say('seat', new Cluster('etcd', 'n2').seat());
  const done = student.seat.perform(write);
  await connection.asked.at(-1)?.answer({ ok: false, code: 'no-answer' });
  connection.become({ kind: 'lost', because: null });
  connection.become({ kind: 'online' });
  connection.say('part', part({ act: 2 }));
  expect(student.seat.pendingRequests.list).toEqual([]);
  expect(await done).toBeNull();
  // Until the new node is here there is none to press a button at.
  expect(student.seat.nodeView).toBeNull();
  connection.say('seat', { ...new Cluster('dynamo', 'n2').seat(), run: 'life-2' });
  expect(student.seat.nodeView?.system.id).toBe('dynamo');
  expect(operations()).toHaveLength(1);
});

test('a phone says which cluster it is in, who shares its node, and for a moment what is played now', async () => {
  vi.useFakeTimers();
  enter(TOKEN);
  connection.say('part', part({}));
  connection.say('seat', new Cluster('etcd', 'n2').seat());
  render(Student, { student });
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('n2 Ana');
  expect(screen.getByText('Group A')).toBeDefined();
  expect(screen.queryByText(/^Now:/)).toBeNull();
  connection.say('part', part({ act: 2, cluster: 3, clusters: 20, sharing: 1 }));
  connection.say('seat', new Cluster('dynamo', 'n3').seat());
  await tick();
  expect(screen.getByText('Now: Dynamo')).toBeDefined();
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('n3, with 1 other Ana');
  expect(screen.getByText('· cluster 3 of 20')).toBeDefined();
  await vi.advanceTimersByTimeAsync(4000);
  expect(screen.queryByText('Now: Dynamo')).toBeNull();
  connection.say('part', part({ act: 3 }));
  connection.say('seat', new Cluster('etcd', 'n3').seat());
  await tick();
  await fireEvent.pointerDown(screen.getByText('Now: etcd'));
  expect(screen.queryByText('Now: etcd')).toBeNull();
});

test('somebody who finds no free node asks again every few seconds until there is one', async () => {
  vi.useFakeTimers();
  enter(null);
  const joining = student.join('Cem');
  const last = () => connection.asked.at(-1);
  await vi.advanceTimersByTimeAsync(0);
  await last()?.answer({ ok: false, code: 'full', message: '' });
  await vi.advanceTimersByTimeAsync(0);
  expect(student.waiting).toBe(true);
  await vi.advanceTimersByTimeAsync(900);
  expect(connection.asked).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(4000);
  expect(connection.asked).toHaveLength(2);
  // The connection fails, and the place in the queue stays.
  await last()?.answer({ ok: false, code: 'no-answer' });
  expect(student.waiting).toBe(true);
  await vi.advanceTimersByTimeAsync(4000);
  expect(last()?.payload).toEqual(connection.asked[0]?.payload);
  await last()?.answer({ ok: true, token: TOKEN, node: 'n1', name: 'Cem' });
  expect(await joining).toMatchObject({ ok: true, node: 'n1' });
  expect(student.waiting).toBe(false);
});

test('an instructor who lets nobody in ends the waiting, and so does going away', async () => {
  vi.useFakeTimers();
  enter(null);
  for (const end of ['locked', 'gone'] as const) {
    const joining = student.join(null);
    await vi.advanceTimersByTimeAsync(0);
    await connection.asked.at(-1)?.answer({ ok: false, code: 'full', message: '' });
    if (end === 'gone') student.stop();
    await vi.advanceTimersByTimeAsync(10_000);
    if (end === 'locked') await connection.asked.at(-1)?.answer({ ok: false, code: 'locked', message: '' });
    expect(await joining).toMatchObject({ ok: false });
    expect(student.waiting).toBe(false);
  }
});

test('a seat whose code is slow to come is not taken for one that was given up', async () => {
  vi.useFakeTimers();
  enter(TOKEN);
  connection.become({ kind: 'online' });
  connection.say('seat', { ...new Cluster('riak', 'n2').seat(), workload: 'not-loaded-yet' });
  await vi.advanceTimersByTimeAsync(5000);
  expect(student.phase).toBe('resuming');
});
