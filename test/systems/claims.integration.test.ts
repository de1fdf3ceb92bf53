import { describe, expect, test } from 'vitest';
import { strokeRuleOf } from '#shared/boards/canvas/stroke-rule.ts';
import { answerTo } from '#shared/boards/canvas/strokes.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';
import { SYSTEMS } from '#shared/systems/index.ts';

const run = (script: object) =>
  runScript(parseScript(JSON.stringify({ seed: 7, nodes: 6, workload: 'seats', until: 40_000, ...script })));
const reserve = (at: number, node: string, key: string, value: string) => ({
  at,
  do: 'reserve',
  node,
  key,
  value,
});
const told = ({ world }) => world.operations.map(({ class: kind, error }) => error ?? kind);

const WITH_CAS: [string, object][] = [
  ...SYSTEMS.filter(({ kinds }) => kinds.includes('cas')).map(({ id }): [string, object] => [id, {}]),
  ['cassandra', { consistency: 'ANY' }],
  ['dynamodb', { mode: 'global-eventual' }],
  ['dynamodb', { mode: 'global-strong' }],
];

describe.each(WITH_CAS)('on %s %j', (system, knobs) => {
  test('a seat stays with the first to reserve it, who may reserve it again', () => {
    const steps = [
      reserve(12_000, 'n1', '1A', 'Ada'),
      reserve(16_000, 'n5', '1A', 'Grace'),
      reserve(20_000, 'n1', '1A', 'Ada'),
    ];
    expect(told(run({ system, knobs, steps, until: 24_000 }))).toEqual(['ok', 'taken by Ada', 'ok']);
  });

  test('the loser of a race is told that the seat is taken', () => {
    const steps = Array.from({ length: 20 }, (_, i) => [
      reserve(12_000 + 500 * i, `n${1 + (i % 6)}`, `seat${i}`, 'Ada'),
      reserve(12_000 + 500 * i, `n${1 + ((i + 1 + (i % 5)) % 6)}`, `seat${i}`, 'Grace'),
    ]).flat();
    const { operations } = run({ system, knobs, workload: 'canvas', steps, until: 26_000 }).world;
    const answers = operations.map(answerTo);
    expect(operations.filter((_, i) => answers[i] === 'failed').map(({ error }) => error)).toEqual([]);
    // Paxos can leave a contended proposal half accepted, and its outcome unknown.
    if (system !== 'cassandra') expect(answers).not.toContain('unknown');
    expect(answers.filter((answer) => answer === 'yours').length).toBeGreaterThan(15);
  });
});

test('a stroke on etcd is one request', () => {
  const simulation = run({ system: 'etcd', steps: [], until: 5000 });
  const requests: string[] = [];
  simulation.world.onInput = (_, { input }) => {
    if (input.kind === 'arrival' && input.body.kind === 'message') requests.push(input.body.message.kind);
  };
  const node = simulation.world.nodes.find((id) => id !== simulation.world.leader);
  const operation = { kind: 'reserve', key: '1A', value: 'Ada' } as const;
  simulation.apply({
    seq: simulation.seq + 1,
    at: 5000,
    ref: null,
    command: { kind: 'operate', node, operation },
  });
  simulation.advance(5200);
  expect(told(simulation)).toEqual(['ok']);
  expect(requests.filter((kind) => kind === 'propose' || kind.startsWith('read'))).toEqual(['propose']);
});

test('an etcd member without a leader refuses at once, and the heal does not revive the request', () => {
  const steps = [
    { at: 3000, do: 'isolate', node: 'n1' },
    reserve(8000, 'n1', '1A', 'Ada'),
    { at: 9000, do: 'heal' },
    reserve(30_000, 'n5', '1A', 'Grace'),
  ];
  const simulation = run({ system: 'etcd', steps });
  expect(told(simulation)).toEqual(['etcdserver: no leader', 'ok']);
  expect(simulation.world.operations[0]).toMatchObject({ class: 'fail', returned: 8000 });
});

test('a seat reserved while etcd starts waits for the first leader', () => {
  expect(told(run({ system: 'etcd', steps: [reserve(100, 'n1', '1A', 'Ada')], until: 5000 }))).toEqual([
    'ok',
  ]);
});

test('the rule for Cassandra at ANY follows whether a stroke reads first', () => {
  const { plan } = run({ system: 'cassandra', knobs: { consistency: 'ANY' }, steps: [], until: 1 });
  expect(strokeRuleOf(plan).needs).toEqual({ kind: 'copies', count: 2, of: 3 });
  expect(strokeRuleOf({ ...plan, system: { id: 'cassandra' } }).needs).toEqual({ kind: 'impossible' });
});

test('a Cassandra transaction whose read stalls fails with a read timeout, before it proposes anything', () => {
  const cut = {
    at: 12_000,
    do: 'cut',
    between: [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ],
  };
  const steps = [
    cut,
    ...['1A', '1B', '2A', '2B', '3A', '3B'].map((key) => reserve(12_100, 'n5', key, 'Ada')),
  ];
  const { operations } = run({ system: 'cassandra', nodes: 5, knobs: { replicationFactor: 5 }, steps }).world;
  const failed = operations.filter((operation) => operation.class !== 'ok');
  expect(failed.length).toBeGreaterThan(0);
  for (const operation of failed)
    expect(operation).toMatchObject({ class: 'fail', error: expect.stringContaining('during read query') });
});
