import { describe, expect, test } from 'vitest';
import { loadEngine } from '#server/platform/load-engine.ts';
import { labelMessage, type MessageLabel } from '#shared/describe/messages/index.ts';
import { valuesText } from '#shared/describe/values.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { createSimulation, currentEngine } from '#shared/engine/engines.ts';
import { endOf } from '#shared/recording/recording.ts';
import type { MessageBody } from '#shared/sim/node.ts';
import type { InFlightMessage } from '#shared/sim/timeline.ts';
import { runScript } from '#shared/simulate/run.ts';
import type { Script, ScriptStep } from '#shared/simulate/script.ts';
import { golden, GOLDEN } from '../support/golden.ts';
import { sweepEvery } from '../support/sweep.ts';

type Sent = InFlightMessage & { readonly label: MessageLabel };

/** By this time, every system has started up. */
const READY = 20_000;

function observe(simulation: Simulation, sent: Sent[]): void {
  simulation.world.observe = (event) => {
    if (event.kind === 'sent')
      sent.push({ ...event.flight, label: labelMessage(simulation.header, event.flight.body) });
  };
}

/** The messages that are not background, sent from `from` on. */
function visible(system: string, steps: ScriptStep[], from = READY, more: Partial<Script> = {}): Sent[] {
  const sent: Sent[] = [];
  const nodes = system === 'redis-cluster' ? 6 : 3;
  const until = (steps.at(-1)?.at ?? READY) + 1000;
  runScript({ system, seed: 1, nodes, steps, until, ...more }, null, (simulation) =>
    observe(simulation, sent),
  );
  return sent.filter(({ sentAt, label }) => sentAt >= from && label.role !== 'background');
}

function textOf({ word, values }: MessageLabel): string {
  return values.length === 0 ? word : `${word} ${valuesText(values)}`;
}

/** The labels in order, with a fan-out counted once. */
function story(sent: readonly Sent[]): string {
  return sent
    .map(({ label }) => textOf(label))
    .filter((text, index, all) => text !== all[index - 1])
    .join(' > ');
}

function writeStep(at: number, node: string, value: string, key = 'colour'): ScriptStep {
  return { at, do: 'write', node, key, value };
}

function readStep(at: number, node: string): ScriptStep {
  return { at, do: 'read', node, key: 'colour' };
}

function message(content: object): MessageBody {
  return { kind: 'message', message: content };
}

/** `program` sends nothing until a student's program is attached. */
const SYSTEMS = currentEngine.systems.map(({ id }) => id).filter((id) => id !== 'program');

describe.each(SYSTEMS)('%s', (system) => {
  test('an idle cluster sends only background messages', () => {
    const sent = visible(system, [], READY, { until: READY + 70_000 });
    // MongoDB's periodic position update is the same message that a majority write waits for.
    const kinds = new Set(sent.map(({ body, label }) => `${label.role} ${kindOf(body)}`));
    expect([...kinds]).toEqual(system === 'mongodb' ? ['ack positions'] : []);
  });

  test('a write carries its value and its key', () => {
    const steps = ['n1', 'n2', 'n3'].map((node, index) => writeStep(READY + 500 * index, node, 'blue'));
    expect(visible(system, steps).map(({ label }) => label)).toContainEqual({
      role: 'data',
      word: 'write',
      key: 'colour',
      values: ['blue'],
    });
  });
});

function kindOf(body: MessageBody): unknown {
  return body.kind === 'message' && 'kind' in body.message ? body.message.kind : body.kind;
}

describe('the story of a request', () => {
  const before = [writeStep(READY - 2000, 'n2', 'red'), readStep(READY - 1000, 'n3')];

  test.each([
    ['etcd', 'write blue > ok', 'latest? > leader? > ok > leader? > ok'],
    ['zookeeper', 'write blue > ok > commit', ''],
    ['mongodb', 'write blue > ok', 'read > value blue'],
    ['dynamo', 'write blue > ok', 'read > value blue'],
    ['riak', 'write blue > ok', 'read > value blue'],
    ['cassandra', 'write blue > ok', ''],
    ['redis-cluster', 'write blue', 'read > value blue'],
    ['primary-replica', 'write blue > prepare blue > yes > commit blue > value blue', ''],
    ['last-write-wins', 'write blue > ok', ''],
  ])('%s: a write and a read', (system, written, read) => {
    const steps = [...before, writeStep(READY + 1000, 'n2', 'blue')];
    const window = (at: number) => (sent: Sent) => sent.sentAt >= at && sent.sentAt < at + 300;
    const sent = visible(system, [...steps, readStep(READY + 2000, 'n3')]);
    expect([READY + 1000, READY + 2000].map((at) => story(sent.filter(window(at))))).toEqual([written, read]);
  });

  test.each([
    ['etcd', 'vote? > vote > leader > ok'],
    ['mongodb', 'vote? > vote > ok'],
    ['zookeeper', 'vote > leader > ok'],
  ])('%s: the first election', (system, expected) => {
    expect(story(visible(system, [], 0))).toBe(expected);
  });

  test('two-phase commit has both phases', () => {
    const steps: ScriptStep[] = [
      { at: READY, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 10 },
    ];
    const sent = visible('two-phase-commit', steps, READY, { nodes: 4, workload: 'bank' });
    expect(story(sent)).toBe('prepare > yes > commit > ok');
  });

  test.each([
    ['dynamo', ['hint blue', 'handoff blue']],
    ['voldemort', ['hint blue', 'handoff blue']],
    ['cassandra', ['handoff blue']],
    ['riak', ['handoff blue']],
  ])('%s: a replica that was down gets its write by handoff', (system, expected) => {
    const texts = ['n2', 'n3', 'n4'].flatMap((node) => {
      const steps: ScriptStep[] = [
        { at: READY, do: 'crash', node },
        writeStep(READY + 30_000, 'n1', 'blue'),
        { at: READY + 40_000, do: 'restart', node },
      ];
      return visible(system, steps, READY, { nodes: 5, until: 400_000 })
        .filter(({ label }) => label.key === 'colour' && ['hint', 'handoff'].includes(label.word))
        .map(({ label }) => textOf(label));
    });
    expect([...new Set(texts)]).toEqual(expected);
  });

  test('a Cassandra mutation shows the item that it adds or removes', () => {
    const steps: ScriptStep[] = [
      { at: READY, do: 'add', node: 'n1', key: 'cart', value: 'milk' },
      { at: READY + 500, do: 'remove', node: 'n1', key: 'cart', value: 'milk' },
    ];
    expect(story(visible('cassandra', steps))).toBe('add milk > ok > remove milk > ok');
  });

  test('a digest is not a value', () => {
    const digest = message({ kind: 'digest', id: '1', key: 'colour', digest: 7 });
    expect(labelMessage({ system: 'cassandra' }, digest)).toMatchObject({ word: 'digest', values: [] });
  });

  test('the values of different keys are not shown as siblings', () => {
    const entries = ['a', 'b'].map((key) => ({ proposal: { command: { kind: 'put', key, value: key } } }));
    expect(labelMessage({ system: 'etcd' }, message({ kind: 'append', entries }))).toEqual({
      role: 'data',
      word: 'writes',
      key: null,
      values: [],
    });
  });

  test('each store is labelled by its own system, and keys keep their prefix', () => {
    const steps = [writeStep(READY, 'n1', 'blue', 'stock/colour'), readStep(READY + 500, 'n1')];
    const sent = visible('dynamo', steps, READY, { stores: { stock: { system: 'etcd' } } });
    expect(story(sent)).toBe('write blue > ok > read > nothing');
    expect(sent[0]?.label.key).toBe('stock/colour');
  });
});

test.each([
  [{ type: 'replicate', key: 'colour', value: 'blue' }, 'data', 'replicate blue'],
  [{ type: 'replicate', value: { nested: true } }, 'data', 'replicate'],
  [{ type: 'replicate_ok' }, 'ack', 'ok'],
  [{ type: 'read_ok', value: 'blue' }, 'data', 'value blue'],
  [{ type: 'gossip' }, 'background', 'gossip'],
  [{ type: 'error', code: 11 }, 'refusal', 'error'],
  [{ type: 7 }, 'data', 'message'],
])('a program’s message %j is labelled by its type', (body, role, text) => {
  const line = { text: JSON.stringify({ src: 'n1', dest: 'n2', body }) };
  const label = labelMessage({ system: 'program' }, message(line));
  expect([label.role, textOf(label)]).toEqual([role, text]);
});

describe('unexpected messages', () => {
  test.each([
    ['an unknown system', 'spanner', { kind: 'paxos' }, 'paxos'],
    ['an unknown kind', 'etcd', { kind: 'snapshot' }, 'snapshot'],
    ['a kind that names a property of Object', 'etcd', { kind: 'constructor' }, 'constructor'],
    ['a known kind with another shape', 'etcd', { kind: 'append' }, 'append'],
    ['no kind', 'riak', {}, 'message'],
  ])('%s is data, named by its kind', (_, system, content, word) => {
    expect(labelMessage({ system }, message(content))).toEqual({ role: 'data', word, key: null, values: [] });
  });

  test('the end of a connection is background', () => {
    expect(labelMessage({ system: 'etcd' }, { kind: 'disconnected' }).role).toBe('background');
    expect(labelMessage({ system: 'spanner' }, { kind: 'closed', lane: 0 }).role).toBe('background');
  });
});

/** The words that a data label without a key may have. A message that no rule understood would show its kind. */
const KEYLESS_WORDS = [
  ...[
    'value',
    'nothing',
    'writes',
    'commit',
    'vote',
    'leader',
    'take over',
    'roll back',
    'copy',
    'copies',
    'repair',
  ],
  ...[
    'handoff',
    'join',
    'leave',
    'promote',
    'members',
    'move',
    'down',
    'new owner',
    'follow',
    'reset',
    'session',
  ],
  ...[
    'expire',
    'changed',
    'list',
    'lease',
    'revoke',
    'your turn',
    'take over',
    'close',
    'fence',
    'log',
    'start',
    'stop',
  ],
  ...['unload', 'settings', 'replicate', 'clean up'],
];

/** Each system has recordings of these three engines, next to each other. */
const recordings = sweepEvery(
  3,
  GOLDEN.filter((file) => /-[567]\b/.test(file)),
);

test.each(recordings)('%s: every message is understood', async (file) => {
  const recording = golden(file);
  await loadEngine(recording.header);
  const simulation = createSimulation(recording.header);
  const sent: Sent[] = [];
  observe(simulation, sent);
  for (const entry of recording.entries) {
    simulation.advance(entry.at);
    simulation.apply(entry);
  }
  simulation.advance(endOf(recording));

  const labels = sent.map(({ label }) => label);
  const isOdd = ({ role, word, key, values }: MessageLabel): boolean =>
    !/^[a-z][a-z -]{1,9}\??$/.test(word) ||
    (key !== null && typeof key !== 'string') ||
    values.flat().some((value) => value === undefined || (typeof value === 'object' && value !== null)) ||
    (role === 'data' && key === null && !KEYLESS_WORDS.includes(word));
  expect(labels.filter(isOdd).slice(0, 3)).toEqual([]);
  expect(labels.length).toBeGreaterThan(0);
  // In some recordings, faults keep the cluster from ever serving a request.
  const hasWritten = simulation.world.operations.some((each) => each.kind !== 'read' && each.class === 'ok');
  expect(labels.some(({ key }) => key !== null) || !hasWritten).toBe(true);
});
