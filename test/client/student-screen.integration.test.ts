import { render, screen, within } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { announcements } from '#client/src/ui/announce.svelte.ts';
import Student from '#client/src/pages/student/Student.svelte';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import { SeatToken } from '#client/src/pages/student/state/token.ts';
import { choice, Cluster, FakeConnection, summary } from './student-support.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { CLASS_ID, freePlay, serveStory, storyOf } from './story-fixture.ts';

let connection: FakeConnection;
let student: StudentState;

beforeAll(async () => {
  await MODES.load('plain');
  await Promise.all([
    loadRunner(ENGINE_NUMBER, choice('etcd')),
    loadRunner(ENGINE_NUMBER, choice('dynamo')),
    loadRunner(ENGINE_NUMBER, choice('mongodb')),
    loadRunner(ENGINE_NUMBER, choice('hbase')),
  ]);
});

beforeEach(() => {
  localStorage.clear();
  const token = new SeatToken('K7M2QD', '');
  token.value = 'a-token-of-twenty-letters';
  connection = new FakeConnection();
  student = new StudentState('K7M2QD', token, () => connection);
});

afterEach(() => student.stop());

async function show(system: string, node: string, knobs: object = {}): Promise<Cluster> {
  const cluster = new Cluster(system, node, ['n1', 'n2', 'n3'], knobs);
  connection.say('seat', cluster.seat());
  render(Student, { student });
  connection.say('frame', cluster.frame(3000));
  await tick();
  screen.getByRole('button', { name: 'Inside your node' }).click();
  await tick();
  return cluster;
}

test('says who one is and what the node takes itself for', async () => {
  const cluster = await show('etcd', 'n2');
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('n2 Ana');
  expect(screen.getByText('Group A')).toBeDefined();
  const role = cluster.world.view('n2').role === 'leader' ? 'Leader' : 'Follower';
  expect(screen.getByTestId('role').textContent).toBe(role);
});

test('a leader whose members speak every two seconds is not told that it is alone', async () => {
  const cluster = await show('mongodb', 'n1');
  const leader = ['n1', 'n2', 'n3'].find((node) => cluster.world.view(node).role === 'leader');
  expect(leader).toBe('n1');
  for (let at = 3500; at < 9000; at += 500) {
    connection.say('frame', cluster.frame(at));
    await tick();
    expect(screen.queryByText(/^Only /), String(at)).toBeNull();
  }
  cluster.command({ kind: 'isolate', node: 'n1' });
  connection.say('frame', cluster.frame(13_000));
  await tick();
  expect(screen.getByText(/^Only 1 of 3 nodes answers\. Committing/)).toBeDefined();
});

test('an operation is asked by its button, with the key and the value that are chosen', async () => {
  await show('etcd', 'n2');
  screen.getByRole('radio', { name: 'gold' }).click();
  await tick();
  screen.getByRole('button', { name: 'Write' }).click();
  expect(connection.asked.at(-1)).toMatchObject({
    event: 'operate',
    payload: { request: { kind: 'write', key: 'colour', value: 'gold' } },
  });
  await tick();
  expect(screen.getAllByText('sending').length).toBeGreaterThan(0);
});

test('an unknown outcome has its word, the literal error and what it means', async () => {
  const cluster = await show('etcd', 'n2');
  cluster.command({ kind: 'isolate', node: 'n2' });
  const operation = { kind: 'write', key: 'colour', value: 'red' } as const;
  screen.getByRole('button', { name: 'Write' }).click();
  connection.say('operation', { ref: connection.asked.at(-1).payload.ref, id: 'n2-1' });
  cluster.command({ kind: 'operate', node: 'n2', operation });
  connection.say('frame', cluster.frame(20_000));
  await tick();
  const history = screen.getByRole('region', { name: 'Your operations' });
  expect(within(history).getByText('unanswered')).toBeDefined();
  expect(within(history).getByText(/etcdserver: request timed out|context deadline exceeded/)).toBeDefined();
  expect(within(history).getByText('We don’t know whether “red” was saved.')).toBeDefined();
  expect(announcements.polite.text).toMatch(/^We don’t know whether “red” was saved\. 1 of 3 nodes answers/);
});

test('siblings stand side by side until somebody merges them', async () => {
  const cluster = await show('dynamo', 'n1', { n: 3, r: 1, w: 1 });
  cluster.command({ kind: 'isolate', node: 'n1' });
  for (const [node, value] of [
    ['n1', 'red'],
    ['n2', 'green'],
  ] as const) {
    cluster.command({ kind: 'operate', node, operation: { kind: 'write', key: 'colour', value } });
  }
  connection.say('frame', cluster.frame(8000));
  cluster.command({ kind: 'heal', between: null });
  connection.say('frame', cluster.frame(8100));
  cluster.command({ kind: 'operate', node: 'n1', operation: { kind: 'read', key: 'colour' } });
  connection.say('frame', cluster.frame(90_000));
  await tick();
  const data = screen.getByRole('region', { name: 'Your copy' });
  expect(within(data).getByText('2 conflicting versions')).toBeDefined();
  expect(within(data).getByText('red')).toBeDefined();
  expect(within(data).getByText('green')).toBeDefined();
  expect(within(data).getByRole('button', { name: 'Merge' })).toBeDefined();
});

test('a held class keeps what is there readable and takes the controls away', async () => {
  await show('etcd', 'n2');
  connection.say('class', summary({ held: true }));
  await tick();
  expect(screen.getByRole('heading', { name: 'Paused: eyes up' })).toBeDefined();
  expect(screen.getByTestId('role')).toBeDefined();
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Write' }).disabled).toBe(true);
  expect(announcements.assertive.text).toMatch(/^Paused: eyes up/);
});

test('a crashed node is part of the exercise; a lost connection is not', async () => {
  const cluster = await show('etcd', 'n2');
  cluster.command({ kind: 'crash', node: 'n2', disk: 'kept' });
  connection.say('frame', cluster.frame(3100));
  await tick();
  expect(screen.getByRole('heading', { name: 'Your node has crashed' })).toBeDefined();
  expect(screen.getByTestId('role').textContent).toBe('Down');
  expect(screen.queryByText(/Connection lost/)).toBeNull();
  expect(screen.queryByText('offline')).toBeNull();

  connection.become({ kind: 'lost', because: null });
  await new Promise((resolve) => setTimeout(resolve, 600));
  expect(screen.getByText(/Connection lost. This is not part of the exercise/)).toBeDefined();
  expect(screen.getByText('offline')).toBeDefined();
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Write' }).disabled).toBe(true);
});

test('the end of the class leaves the screen readable, with the way to the replay and how it went', async () => {
  serveStory(() => storyOf([freePlay(1)]));
  await show('etcd', 'n2');
  connection.become({ kind: 'gone', reason: 'ended' });
  await tick();
  expect(student.phase).toBe('seated');
  const link = await screen.findByRole('link', { name: /^Watch (my|the) class$/ });
  expect(link.getAttribute('href')).toBe(`/replay/${CLASS_ID}`);
  expect(screen.getByRole('list', { name: 'Chapters' }).textContent).toContain('2 unanswered');
  vi.unstubAllGlobals();
  expect(screen.queryByRole('button', { name: 'Write' })).toBeNull();
});

test('who holds nothing is told that others do only where keys have nodes of their own', async () => {
  const cluster = await show('etcd', 'n2');
  for (const kind of ['lock', 'unlock'] as const) {
    const operation = { kind, key: 'printer', ...(kind === 'lock' ? { value: 'Ana' } : {}) };
    cluster.command({ kind: 'operate', node: 'n2', operation });
    connection.say('frame', cluster.frame(kind === 'lock' ? 5000 : 8000));
  }
  await tick();
  const data = screen.getByRole('region', { name: 'Your copy' });
  expect(within(data).getByText(/Nothing on your node yet/)).toBeDefined();
  expect(within(data).queryByText(/This data is stored on other nodes/)).toBeNull();
});

test('who serves keys of its own in HBase is not told that writes wait for a leader', async () => {
  const cluster = await show('hbase', 'n1');
  connection.say('frame', cluster.frame(20_000));
  await tick();
  expect(screen.queryByText(/so writes have to wait/)).toBeNull();
  const isMaster = cluster.world.view('n1').role === 'leader';
  const own = isMaster ? /which node serves which keys/ : /You serve the keys/;
  expect(screen.getByText(own)).toBeDefined();
});
