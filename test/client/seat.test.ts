import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { OperationSet } from '#client/src/pages/student/state/operation-set.svelte.ts';
import { LocalNode } from '#client/src/pages/student/state/seat.svelte.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import systems from '#shared/systems/index.ts?loaders';
import { WORKLOADS } from '#shared/workloads/index.ts';
import workloads from '#shared/workloads/index.ts?loaders';
import { choice, Cluster, FakeConnection, summary } from './student-support.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';

const opened: LocalNode[] = [];
beforeAll(async () => {
  await loadRunner(ENGINE_NUMBER, choice('etcd'));
});
// What pages of other tests asked and never heard would be asked again here.
beforeEach(() => sessionStorage.clear());

afterEach(() => {
  for (const seat of opened.splice(0)) seat.stop();
  vi.useRealTimers();
});

function sit(
  system = 'etcd',
  node = 'n2',
): { connection: FakeConnection; seat: LocalNode; cluster: Cluster } {
  const connection = new FakeConnection();
  const seat = new LocalNode(connection);
  opened.push(seat);
  const cluster = new Cluster(system, node);
  connection.say('seat', cluster.seat());
  return { connection, seat, cluster };
}

/** The classroom records the latest ask as this operation, and answers. */
async function record(connection: FakeConnection, id: string): Promise<void> {
  const asked = connection.asked.at(-1);
  connection.say('operation', { ref: (asked.payload as { ref: string }).ref, id });
  await asked?.answer({ ok: true, seq: 0 });
}

const write = { kind: 'write', key: 'colour', value: 'red' } as const;

test('a node run from its inputs shows what the server’s node shows, and its digest agrees', () => {
  const { connection, seat, cluster } = sit();
  for (let at = 100; at < 5000; at += 100) connection.say('frame', cluster.frame(at));
  connection.say('frame', cluster.frame(5000, true));
  expect(seat.nodeView?.view).toEqual(cluster.world.view('n2'));
  const report = connection.asked.at(-1);
  expect(report?.event).toBe('digest');
  expect(report?.payload).toEqual({
    inputs: cluster.world.node('n2').inputs,
    digest: cluster.world.nodeDigest('n2'),
  });
});

test('an operation is shown while it waits, and ends with the record of the real outcome', async () => {
  const { connection, seat, cluster } = sit();
  connection.say('frame', cluster.frame(3000));
  const done = seat.perform(write);
  expect(seat.pendingRequests.list.map(({ request }) => request)).toEqual([write]);

  cluster.command({ kind: 'operate', node: 'n2', operation: write });
  await record(connection, 'n2-1');
  connection.say('frame', cluster.frame(3001));
  expect(seat.pendingRequests.list).toEqual([]);
  expect(seat.nodeView?.operations[0]).toMatchObject({ kind: 'write', returned: null });

  connection.say('frame', cluster.frame(3500));
  expect(await done).toMatchObject({ class: 'ok', key: 'colour' });
  expect(seat.nodeView?.view.data['colour']?.values).toEqual(['red']);
});

test('a paused node keeps what is asked of it: it is under way until the node goes on', async () => {
  vi.useFakeTimers();
  const { connection, seat, cluster } = sit();
  connection.say('frame', cluster.frame(3000));
  cluster.command({ kind: 'pause', node: 'n2' });
  connection.say('frame', cluster.frame(3001));
  const done = seat.perform(write);
  cluster.command({ kind: 'operate', node: 'n2', operation: write });
  await record(connection, 'n2-1');
  vi.advanceTimersByTime(60_000);
  connection.say('frame', cluster.frame(60_000));
  expect(seat.pendingRequests.list).toMatchObject([{ request: write, recorded: true, refused: null }]);
  cluster.command({ kind: 'resume', node: 'n2' });
  connection.say('frame', cluster.frame(63_000));
  expect(seat.pendingRequests.list).toEqual([]);
  expect(await done).toMatchObject({ id: 'n2-1', class: 'ok' });
});

test('a page that is loaded anew while its node is paused finds what it had asked', async () => {
  const { connection, seat, cluster } = sit();
  cluster.command({ kind: 'pause', node: 'n2' });
  void seat.perform(write);
  cluster.command({ kind: 'operate', node: 'n2', operation: write });
  await record(connection, 'n2-1');
  seat.stop();

  const again = new FakeConnection();
  const back = new LocalNode(again);
  opened.push(back);
  again.say('seat', cluster.seat());
  expect(back.pendingRequests.list).toMatchObject([{ request: write, recorded: true, refused: null }]);
  expect(again.asked[0]).toMatchObject({ event: 'operate', payload: connection.asked[0]?.payload });
  await record(again, 'n2-1');
  cluster.command({ kind: 'resume', node: 'n2' });
  again.say('frame', cluster.frame(5000));
  expect(back.pendingRequests.list).toEqual([]);
  expect(back.nodeView?.operations[0]).toMatchObject({ id: 'n2-1', class: 'ok' });
  expect(Object.keys(sessionStorage)).toEqual(['quorum-call:sent']);
  expect(new OperationSet('sent').has(back.nodeView.operations[0])).toBe(true);
});

test('two who ask the same of a node at once each see their own outcome', async () => {
  const { connection, seat, cluster } = sit();
  connection.say('frame', cluster.frame(3000));
  const done = seat.perform(write);
  // The instructor was faster, with the same request.
  cluster.command({ kind: 'operate', node: 'n2', operation: write });
  connection.say('frame', cluster.frame(3500));
  expect(seat.nodeView?.operations[0]).toMatchObject({ id: 'n2-1', class: 'ok' });
  expect(seat.pendingRequests.list).toHaveLength(1);
  cluster.command({ kind: 'operate', node: 'n2', operation: write });
  await record(connection, 'n2-2');
  connection.say('frame', cluster.frame(4000));
  expect(await done).toMatchObject({ id: 'n2-2', class: 'ok' });
});

test('another life of the server is asked again for what has no outcome yet', async () => {
  const { connection, seat, cluster } = sit();
  cluster.command({ kind: 'pause', node: 'n2' });
  const done = seat.perform(write);
  cluster.command({ kind: 'operate', node: 'n2', operation: write });
  await record(connection, 'n2-1');
  connection.say('seat', { ...cluster.seat(), run: 'life-2' });
  expect(connection.asked[1]).toMatchObject({ event: 'operate', payload: connection.asked[0]?.payload });
  await record(connection, 'n2-1');
  cluster.command({ kind: 'resume', node: 'n2' });
  connection.say('seat', { ...cluster.seat(), run: 'life-2' });
  connection.say('frame', { ...cluster.frame(3000), run: 'life-2' });
  expect(await done).toMatchObject({ id: 'n2-1', class: 'ok' });
});

test('an ask whose answer was lost is asked again under the same reference, and only once', async () => {
  vi.useFakeTimers();
  const { connection, seat } = sit();
  void seat.perform(write);
  await connection.asked[0]?.answer({ ok: false, code: 'no-answer' });
  connection.become({ kind: 'lost', because: null });
  connection.become({ kind: 'online' });
  // Another act may have begun meanwhile: the server says first where the student is.
  await vi.advanceTimersByTimeAsync(2500);
  expect(connection.asked).toHaveLength(1);
  connection.say('part', { act: 1, cluster: 1, clusters: 1, sharing: 0 });
  await vi.advanceTimersByTimeAsync(0);
  expect(connection.asked).toHaveLength(2);
  expect(connection.asked[1]?.payload).toEqual(connection.asked[0]?.payload);
});

test('a refused ask says why and waits to be put away', async () => {
  const { connection, seat } = sit();
  const done = seat.perform(write);
  await connection.asked[0]?.answer({ ok: false, code: 'cannot-record', message: '' });
  expect(await done).toBeNull();
  const ask = seat.pendingRequests.list[0];
  expect(ask?.refused).toBe('cannot-record');
  seat.pendingRequests.dismiss(ask?.ref ?? '');
  expect(seat.pendingRequests.list).toEqual([]);
});

test('a gap in the frames makes it connect again from where it is', () => {
  const { connection, seat, cluster } = sit();
  connection.say('frame', cluster.frame(1000));
  const had = seat.resume;
  cluster.frame(2000);
  connection.say('frame', cluster.frame(3000));
  expect(connection.reconnections).toBe(1);
  expect(seat.resume).toEqual(had);
  expect(had?.inputs).toBeGreaterThan(0);
});

test('another life of the server: nothing that is here is worth resuming', () => {
  const { connection, seat, cluster } = sit();
  connection.say('frame', { ...cluster.frame(1000), run: 'life-2' });
  expect(connection.reconnections).toBe(1);
  expect(seat.resume).toBeNull();
  // The old picture stays until the new seat comes.
  expect(seat.nodeView).not.toBeNull();
  connection.say('seat', cluster.seat());
  expect(seat.nodeView?.view).toEqual(cluster.world.view('n2'));
});

test('inputs that are none do not break the page: the seat is asked for anew', () => {
  const { connection, seat, cluster } = sit();
  const complain = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  connection.say('frame', { ...cluster.frame(1000), inputs: [1, 2, 99] });
  expect(complain).toHaveBeenCalled();
  expect(connection.reconnections).toBe(1);
  expect(seat.resume).toBeNull();
  complain.mockRestore();
});

test('peers are those it heard, with when; who is cut off nobody says', () => {
  const { connection, seat, cluster } = sit();
  connection.say('frame', cluster.frame(5000));
  cluster.command({ kind: 'isolate', node: 'n2' });
  connection.say('frame', cluster.frame(9000));
  for (const { id, heardAt } of seat.nodeView?.peers ?? []) {
    expect(['n1', 'n3']).toContain(id);
    expect(heardAt ?? 0).toBeLessThan(5100);
  }
});

test('heartbeats share one line in each direction instead of burying everything else', () => {
  const { connection, seat, cluster } = sit();
  for (let at = 100; at <= 6000; at += 100) connection.say('frame', cluster.frame(at));
  const rows = seat.nodeView?.messages ?? [];
  expect(rows.filter(({ topic }) => topic === 'heartbeat')).toHaveLength(2);
});

test('virtual time stands while everybody is held, and while the connection is lost', () => {
  vi.useFakeTimers();
  const { connection, seat, cluster } = sit();
  connection.say('frame', cluster.frame(1000));
  vi.advanceTimersByTime(1000);
  expect(seat.clock.now).toBeGreaterThan(1700);
  connection.say('class', summary({ held: true }));
  const held = seat.clock.now;
  vi.advanceTimersByTime(1000);
  expect(seat.clock.now).toBe(held);
  connection.say('class', summary());
  connection.become({ kind: 'lost', because: null });
  vi.advanceTimersByTime(1000);
  expect(seat.clock.now).toBe(held);
});

test('every system and every workload can be loaded by a student’s page', async () => {
  for (const { id } of SYSTEMS) expect((await systems[id]?.())?.id).toBe(id);
  for (const { id } of WORKLOADS) expect((await workloads[id]?.())?.id).toBe(id);
});

test('a seat waits for its parts, and so do the frames and the pause after it', async () => {
  // No other test in this file loads Dynamo's runner.
  const { connection, seat, cluster } = sit('dynamo', 'n1');
  connection.say('frame', cluster.frame(1000));
  connection.say('frame', cluster.frame(2000));
  connection.say('class', summary({ held: true }));
  expect(seat.nodeView).toBeNull();
  await vi.waitFor(() => expect(seat.nodeView).not.toBeNull());
  expect(seat.summary.held).toBe(true);
  expect(connection.reconnections).toBe(0);
  expect(seat.resume?.inputs).toBe(cluster.world.node('n1').inputs);
});
