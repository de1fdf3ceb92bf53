import { flushSync } from 'svelte';
import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import Clusters from '#client/src/features/wall/clusters/Clusters.svelte';
import { outcomesHeadline, outcomeText } from '#client/src/features/wall/clusters/cluster-outcomes.ts';
import { clusterCountText } from '#client/src/features/wall/clusters/shown-clusters.ts';
import { Wall } from '#client/src/features/wall/state/wall-state.svelte.ts';
import { RecordingStream } from '#client/src/features/wall/state/recording-stream.ts';
import { Sight } from '#client/src/features/wall/state/sight.svelte.ts';
import { systemName } from '#client/src/features/wall/names.ts';
import { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';
import { READS_SETUP } from '#shared/boards/reads/model.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import type { Header } from '#shared/engine/header.ts';
import type { ActClusterSummary } from '#shared/wire/classroom.ts';
import type { Hello, ServerPayload } from '#shared/wire/events.ts';
import { sceneContent, slideOf } from './slide-support.ts';
import { FakeConnection } from './student-support.ts';

const ID = '2026-12-18-abcdefgh';
type Summary = NonNullable<ActClusterSummary['summary']>;

const walls: Wall[] = [];
afterEach(() => {
  for (const wall of walls.splice(0)) wall.close();
  cleanup();
  vi.useRealTimers();
});

function cluster(number: number, summary: Partial<Summary> | null = {}, act = 1): ActClusterSummary {
  const side = { groups: ['A', 'B'], nodes: 3, state: 'quorum', holds: 'red' } as const;
  const quiet = { headline: 'quorum', conflicts: 0, sides: [side], writes: writes({}) } as const;
  return {
    id: act === 1 && number === 1 ? ID : `${ID}-${act}-${number}`,
    system: 'etcd',
    workload: 'key-value',
    nodes: 3,
    students: 2,
    held: false,
    ended: false,
    summary: summary === null ? null : { ...quiet, sides: [side], ...summary },
  };
}

function writes(changes: Partial<Summary['writes']>): Summary['writes'] {
  return { ok: 0, fail: 0, info: 0, lost: 0, ...changes };
}

function classroom(changes: Partial<ServerPayload<'classroom'>>): ServerPayload<'classroom'> {
  const clusters = changes.clusters ?? [cluster(1)];
  const rest = {
    overflow: 'grow',
    wall: [],
    students: 4,
    sharing: [],
    waiting: 0,
    past: [],
    ended: false,
  } as const;
  return {
    act: 1,
    looksAt: clusters[0]?.id ?? ID,
    ...rest,
    wall: [],
    sharing: [],
    past: [],
    ...changes,
    clusters,
  };
}

function recording(id: string): ServerPayload<'recording'> {
  const header: Header = {
    format: 'quorum-call',
    version: 1,
    engine: ENGINE_NUMBER,
    id,
    opened: null,
    system: 'etcd',
    knobs: {},
    workload: 'key-value',
    seed: 3,
    nodes: ['n1', 'n2', 'n3'],
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    network: { delay: 10, jitter: 5 },
  };
  return { run: 'r1', header, state: null, entries: [], now: 100 };
}

/** A wall whose sockets are held by the test, in the order in which they were opened. */
function open(): { wall: Wall; lines: { connection: FakeConnection; hello: () => Hello }[] } {
  const lines: { connection: FakeConnection; hello: () => Hello }[] = [];
  const wall = new Wall('K7M2QD', (_room, _contract, hello) => {
    const connection = new FakeConnection();
    lines.push({ connection, hello });
    return connection;
  });
  walls.push(wall);
  return { wall, lines };
}

/** Draws the first picture of a recording that has come. */
function draw(wall: Wall): void {
  wall.live.tick(0);
  wall.notice();
  flushSync();
}

test('totals are one sentence, and say the worst of each cluster once', () => {
  const lost = cluster(1, { writes: writes({ ok: 9, fail: 1, lost: 2 }) });
  const refused = cluster(2, { writes: writes({ ok: 4, fail: 3, info: 1 }) });
  const silent = cluster(3, { writes: writes({ fail: 1, abandoned: 1, info: 1 }) });
  expect(outcomesHeadline([lost, refused, lost, silent])).toBe(
    '2 clusters lost writes, 1 had refused writes, 1 had unanswered writes',
  );
  expect(outcomesHeadline([refused])).toBe('1 cluster had refused writes');
  expect(outcomesHeadline([cluster(1, { conflicts: 1 }), refused, cluster(3)])).toBe(
    '1 cluster holds conflicting versions, 1 had refused writes',
  );
  expect(outcomesHeadline([cluster(1), cluster(2, null), cluster(3)])).toBe('3 clusters are ready');
  expect(outcomesHeadline([cluster(1), cluster(2, { writes: writes({ ok: 1 }) }), cluster(3)])).toBe(
    '3 clusters accepted every write',
  );
  expect(outcomesHeadline([lost, refused])).toBe('Cluster 1 lost writes, Cluster 2 had refused writes');
  expect([lost, refused, silent, cluster(1), cluster(1, null)].map(outcomeText)).toEqual([
    '2 lost',
    '3 refused',
    '2 unanswered',
    'quorum',
    '…',
  ]);
  const shut = { groups: ['A'], nodes: 1, state: 'no-quorum', holds: null } as const;
  const open = { groups: ['B'], nodes: 2, state: 'quorum', holds: 'red' } as const;
  expect(outcomeText(cluster(1, { sides: [open, shut] }))).toBe('cut');
});

test('many clusters are small pictures; a press shows one large, and Escape leads back', () => {
  const { wall, lines } = open();
  const [line] = lines;
  const clusters = [1, 2, 3].map((number) => cluster(number, { writes: writes({ ok: 1 }) }));
  line?.connection.say('classroom', classroom({ clusters }));
  line?.connection.say('recording', recording(ID));
  draw(wall);
  expect(wall.view).toBe('many');
  const second = clusters[1]?.id ?? '';
  wall.enlarge(second);
  expect(line?.connection.asked.at(-1)).toMatchObject({ event: 'look', payload: { cluster: second } });
  // Not before its own picture is there; and a socket that is lost meanwhile comes back to it.
  expect(wall.view).toBe('many');
  expect(line?.hello()).toMatchObject({ cluster: second });
  line?.connection.say('recording', recording(second));
  draw(wall);
  expect(wall.view).toBe('one');
  wall.onKey(new KeyboardEvent('keydown', { key: 'Escape' }));
  expect(wall.view).toBe('many');
  expect(line?.connection.asked.at(-1)?.payload).toEqual({ cluster: null });
  expect(lines).toHaveLength(1);
});

test('two clusters are side by side, each from a socket of its own', () => {
  const { wall, lines } = open();
  const clusters = [1, 2].map((number) => cluster(number, { writes: writes({ ok: 1 }) }));
  const [one = '', other = ''] = clusters.map(({ id }) => id);
  lines[0]?.connection.say('classroom', classroom({ clusters }));
  lines[0]?.connection.say('recording', recording(one));
  draw(wall);
  expect(wall.view).toBe('two');
  expect(lines).toHaveLength(2);
  expect(lines[1]?.hello()).toMatchObject({ role: 'screen', cluster: other });
  expect(wall.liveClusterOf(one)).toBe(wall.live);
  expect(wall.liveClusterOf(other)).toBeNull();
  lines[0]?.connection.say('classroom', classroom({ clusters: [...clusters, cluster(3)] }));
  wall.notice();
  expect(lines[1]?.connection.status.kind).toBe('closed');
});

test('the next act is named first, and never shows the picture of the one before', () => {
  vi.useFakeTimers();
  const { wall, lines } = open();
  const connection = lines[0]?.connection;
  connection?.say('classroom', classroom({}));
  connection?.say('recording', recording(ID));
  draw(wall);
  expect(wall.view).toBe('join');
  const next = cluster(1, null, 2);
  connection?.say('classroom', classroom({ act: 2, clusters: [next] }));
  expect(wall.view).toBe('act');
  vi.advanceTimersByTime(60_000);
  expect(wall.view).toBe('act');
  connection?.say('recording', recording(next.id));
  expect(wall.live.situation).toBeNull();
  draw(wall);
  expect(wall.view).toBe('one');
});

test.each([
  { part: 'free play', fiveNodes: undefined, view: 'act' },
  { part: 'five nodes', fiveNodes: { slides: null, hasRound: false }, view: 'one' },
])('when the first picture of $part has come, the wall shows the view $view', ({ fiveNodes, view }) => {
  vi.useFakeTimers();
  const { wall, lines } = open();
  const { connection } = lines[0];
  connection.say('classroom', classroom({}));
  const next = cluster(1, null, 2);
  connection.say('classroom', classroom({ act: 2, clusters: [next] }));
  connection.say('what-ifs', { ...wall.classroom.whatIfs, act: 2, fiveNodes });
  connection.say('recording', recording(next.id));
  draw(wall);
  expect(wall.view).toBe(view);
});

test('an ended class shows how it went as soon as that is counted; J still shows its last picture', () => {
  const { wall, lines } = open();
  const connection = lines[0]?.connection;
  connection?.say('classroom', classroom({ clusters: [cluster(1, { writes: writes({ ok: 1 }) })] }));
  connection?.say('recording', recording(ID));
  draw(wall);
  connection?.say('classroom', classroom({ ended: true }));
  expect(wall.view).toBe('one');
  const result = { system: 'etcd', workload: 'key-value', clusters: 1, recording: ID, conflicts: 0 };
  connection?.say(
    'classroom',
    classroom({ ended: true, past: [[{ ...result, writes: writes({ ok: 1 }) }]] }),
  );
  expect(wall.view).toBe('results');
  wall.onKey(new KeyboardEvent('keydown', { key: 'j' }));
  expect(wall.view).toBe('one');
});

test('a tile says in words what its colour says, and is a button', async () => {
  const onopen = vi.fn();
  const clusters = [cluster(1), cluster(2, { writes: writes({ lost: 2 }) }), cluster(3)];
  render(Clusters, { clusters, onopen });
  expect(outcomesHeadline(clusters)).toBe('1 cluster lost writes');
  await fireEvent.click(screen.getByRole('button', { name: /^Cluster 2: 2 lost/ }));
  expect(onopen).toHaveBeenCalledWith(clusters[1]?.id);
});

test('the wall shows a readable sample of 200 clusters, and the totals of all', () => {
  const clusters = Array.from({ length: 200 }, (_, i) =>
    cluster(i + 1, i < 150 ? {} : { writes: writes({ lost: 1 }) }),
  );
  render(Clusters, { clusters, onopen: vi.fn() });
  expect(screen.getAllByRole('button', { name: /^Cluster / })).toHaveLength(20);
  expect(outcomesHeadline(clusters)).toContain('50 clusters');
  expect(clusterCountText(clusters)).toBe('20 of 200 clusters');
});

test('a lesson has the wall from its first slide, and J shows how to join until the next one', () => {
  const { wall, lines } = open();
  const line = lines[0]?.connection;
  const show = (index: number) =>
    line?.say('slide', { slide: slideOf(sceneContent(), { index }), notes: null });
  line?.say('classroom', classroom({}));
  show(1);
  expect(wall.view).toBe('slide');
  wall.onKey(new KeyboardEvent('keydown', { key: 'j' }));
  show(1);
  expect(wall.view).toBe('join');
  show(2);
  expect(wall.view).toBe('slide');
  line?.say('classroom', classroom({ act: 2, clusters: [cluster(1, {}, 2)] }));
  expect(wall.view).toBe('slide');
  line?.say('slide', { slide: null, notes: null });
  expect(wall.view).toBe('act');
});

test('a wall on the console uses the console’s replay of the same cluster, and its own for another', () => {
  const consoles = new LiveCluster({ resync: () => undefined });
  const connection = new FakeConnection();
  const sight = new Sight(
    'K7M2QD',
    () => null,
    () => connection,
    () => consoles,
  );
  const ticks = vi.spyOn(LiveCluster.prototype, 'tick');
  consoles.takeRecording(recording(ID));
  connection.say('recording', recording(ID));
  connection.say('names', { names: { n1: 'Ada' }, joinUrls: [], instructorHere: true });
  sight.tick(0);
  expect(sight.live).toBe(consoles);
  expect(sight.live.names).toEqual({ n1: 'Ada' });
  expect(ticks).not.toHaveBeenCalled();

  consoles.takeRecording(recording(`${ID}-1-2`));
  sight.tick(16);
  // Its own replay has missed whatever happened while it was muted.
  expect(sight.shows).toBeNull();
  connection.say('recording', recording(ID));
  sight.tick(32);
  expect(sight.shows).toBe(ID);
  expect(connection.asked.map(({ event }) => event)).toEqual(['mute', 'resync']);
  ticks.mockRestore();
  sight.close();
});

test('a wall that needs its entries again asks until the server agrees, also if a recording crossed its mute', async () => {
  const connection = new FakeConnection();
  const stream = new RecordingStream(connection);
  const asked = () => connection.asked.map(({ event }) => event);
  stream.mute();
  stream.mute();
  stream.onRecording();
  stream.resume(0);
  await connection.asked[1].answer({ ok: false, code: 'offline' });
  stream.resume(16);
  expect(asked()).toEqual(['mute', 'resync']);
  stream.resume(2000);
  await connection.asked[2].answer({ ok: true });
  stream.onRecording();
  stream.resume(10_000);
  expect(asked()).toEqual(['mute', 'resync', 'resync']);
});

test('the wall’s keys do nothing while the teacher types', async () => {
  const { wall } = open();
  const field = document.body.appendChild(document.createElement('input'));
  document.body.onkeydown = (event) => wall.onKey(event);
  await fireEvent.keyDown(field, { key: 'j' });
  expect(wall.view).toBe('join');
  await fireEvent.keyDown(document.body, { key: 'J' });
  expect(wall.view).toBe('one');
  document.body.onkeydown = null;
  field.remove();
});

test('a product’s name keeps its spelling', () => {
  expect(['etcd', 'vector-clock'].map(systemName)).toEqual(['etcd', 'Vector clocks']);
});

test('a ready set-up opens with its lobby, although its slow links arrive first, and so does the next class', () => {
  const { wall, lines } = open();
  const { connection } = lines[0];
  const say = (act: number, phase: string) => {
    connection.say('round', { act, round: { board: 'reads', setup: 'reads', number: 1, phase } } as never);
    draw(wall);
    return wall.view;
  };
  const opened = recording(ID);
  const entries = [{ seq: 1, at: 0, ref: null, command: READS_SETUP.commands[2] }];
  connection.say('recording', { ...opened, header: { ...opened.header, setup: 'reads' }, entries });
  draw(wall);
  expect(wall.live.simulation.world.faults).toHaveLength(1);
  expect(wall.view).toBe('join');
  connection.say('classroom', classroom({}));
  expect([say(1, 'lobby'), say(1, 'warm-up')]).toEqual(['join', 'one']);

  const startAct = (act: number) => {
    const next = cluster(1, {}, act);
    connection.say('classroom', classroom({ act, clusters: [next] }));
    connection.say('recording', recording(next.id));
  };
  startAct(2);
  expect(say(2, 'warm-up'), 'another round keeps the cards').toBe('one');
  startAct(3);
  expect(say(3, 'lobby')).toBe('join');
});
