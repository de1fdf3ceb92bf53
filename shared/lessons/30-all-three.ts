import { keysOf, type Table } from '#shared/base/table.ts';
import type { View } from '#shared/scene/view.ts';
import type { Script, ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

type Variation = Partial<Script>;

const write = (at: number, node: string, value: string, key = 'colour'): ScriptStep => ({
  at,
  do: 'write',
  node,
  key,
  value,
});
const read = (at: number, node: string, key = 'colour'): ScriptStep => ({ at, do: 'read', node, key });
const healthy = [write(15000, 'n3', 'grey'), read(18000, 'n2'), read(18000, 'n5')];
const cut: ScriptStep = { at: 20000, do: 'cut', between: ['A', 'B'] };
const cassandra = (consistency: string): Variation => ({
  system: 'cassandra',
  knobs: { consistency, replicationFactor: 5 },
});

/** Each with its default settings, unless it names others. */
const SYSTEMS: Table<Variation> = {
  main: {},
  zookeeper: { system: 'zookeeper' },
  mongodb: { system: 'mongodb' },
  // Three masters with a replica each.
  redis: { system: 'redis-cluster', nodes: 6, groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5', 'n6'] } },
  one: cassandra('ONE'),
  quorum: cassandra('QUORUM'),
  single: { system: 'single-copy' },
};

/** The tests besides the class's own, whose partition every node has had time to notice. */
const TESTS: Table<Variation> = {
  sudden: { until: 40000, steps: [...healthy, cut, write(20100, 'n4', 'orange'), read(21000, 'n2')] },
  // In Redis Cluster, n1 is the master for this key.
  alone: {
    until: 65000,
    steps: [
      write(15000, 'n3', 'small', 'size'),
      { at: 20000, do: 'isolate', node: 'n1' },
      write(20500, 'n1', 'large', 'size'),
      read(21000, 'n1', 'size'),
      read(55000, 'n4', 'size'),
    ],
  },
  clock: {
    until: 70000,
    steps: [
      { at: 14000, do: 'skew', node: 'n3', offset: 60000 },
      ...healthy,
      cut,
      write(50000, 'n4', 'orange'),
      read(53000, 'n2'),
      read(53000, 'n5'),
    ],
  },
};

const scenariosOf = (system: string): string[] => keysOf(TESTS).map((test) => `${system}-${test}`);
const testRuns = keysOf(SYSTEMS).flatMap((name): [string, Variation][] => [
  [name, { ...SYSTEMS[name] }],
  ...keysOf(TESTS).map((test): [string, Variation] => [
    `${name}-${test}`,
    { ...SYSTEMS[name], ...TESTS[test] },
  ]),
]);

const available = (run = 'main'): RunPredicate => ({ ops: { phase: 'during' }, are: { class: 'ok' }, run });
const consistent = (run = 'main'): RunPredicate => ({ verdict: 'linearizable', run });
const passes = (system: string): RunPredicate => ({
  all: [system, ...scenariosOf(system)].flatMap((run) => [available(run), consistent(run)]),
});
const nonePasses: RunPredicate = { not: { any: keysOf(SYSTEMS).map(passes) } };
const inGroup = (at: string, kind: 'read' | 'write', count: number): RunPredicate => ({
  ops: { phase: 'during', at, kind, class: 'ok' },
  count,
});

const copies = (...hide: string[]): View => ({
  kind: 'copies',
  keys: ['colour'],
  messages: { hide: ['commit', 'vote?', 'vote', 'leader', 'heartbeat', ...hide] },
});
const inOrder = (from: number, ...nodes: string[]): View => ({ kind: 'timeline', from, nodes });

export const allThree: LessonDefinition = {
  claims: ['D1', 'M1', 'RF1', 'R2', 'D6', 'Q1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 56000,
    steps: [
      ...healthy,
      cut,
      write(30000, 'n1', 'blue'),
      write(33000, 'n4', 'orange'),
      read(41000, 'n2'),
      read(41000, 'n5'),
    ],
  },
  runs: {
    ...Object.fromEntries(testRuns.filter(([name]) => name !== 'main')),
    brief: {
      until: 45000,
      steps: [
        ...healthy,
        cut,
        read(21000, 'n2'),
        { at: 32000, do: 'heal' },
        read(40000, 'n2'),
        read(42000, 'n5'),
      ],
    },
  },
  view: copies(),
  slides: [
    {
      kind: 'scene',
      id: 'available',
      from: 15000,
      until: 20000,
      view: inOrder(15000, 'n2', 'n3', 'n5'),
      when: { all: [{ ops: { kind: 'read' }, are: { got: 'grey' } }, consistent()] },
    },
    { kind: 'question', preview: [20000, 33000, 41000] },
    {
      kind: 'scene',
      id: 'reads',
      until: 56000,
      view: inOrder(20000, 'n1', 'n2', 'n4', 'n5'),
      when: {
        all: [inGroup('A', 'write', 0), inGroup('B', 'write', 1), inGroup('A', 'read', 0), consistent()],
      },
    },
    {
      kind: 'recap',
      id: 'answers',
      run: 'one',
      from: 20000,
      view: inOrder(20000, 'n1', 'n2', 'n4', 'n5'),
      when: { all: [available(), { ops: { at: 'n2' }, last: { got: 'blue', stale: true } }] },
    },
    {
      kind: 'recap',
      id: 'neither',
      run: 'redis-alone',
      from: 20000,
      view: sequence(['n1', 'n4'], ['all'], { keys: ['size'] }),
      when: {
        all: [
          { ops: { value: 'large' }, are: { class: 'ok' } },
          { ops: { at: 'n4' }, last: { got: 'small' } },
        ],
      },
    },
    {
      kind: 'compare',
      id: 'all',
      runs: keysOf(SYSTEMS),
      scenarios: Object.fromEntries(keysOf(SYSTEMS).map((system) => [system, scenariosOf(system)])),
      checks: [
        { id: 'available', when: available() },
        { id: 'consistent', when: consistent() },
      ],
      when: nonePasses,
    },
    { kind: 'result', picture: { run: 'one', from: 33000, view: sequence(['n2', 'n4'], ['ok', 'gossip']) } },
  ],
  choices: [{ any: ['main', 'zookeeper', 'mongodb'].map(passes) }, passes('single'), nonePasses],
  expected: 2,
  apply: {
    expected: 1,
    about: { run: 'brief', at: 20000 },
    preview: [20000, 21000],
    answer: {
      id: 'rare',
      run: 'brief',
      from: 17000,
      view: inOrder(17000, 'n2', 'n5'),
      when: {
        all: [consistent(), inGroup('A', 'read', 0), { ops: { phase: 'after' }, are: { class: 'ok' } }],
      },
    },
  },
};
