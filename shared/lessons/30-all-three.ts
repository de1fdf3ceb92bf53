import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const OTHERS = [
  ...[
    'zookeeper',
    'mongodb',
    'hbase',
    'redis-cluster',
    'dynamodb',
    'dynamo',
    'cassandra',
    'riak',
    'voldemort',
    'couchdb',
  ],
  ...[
    'quorum',
    'last-write-wins',
    'vector-clock',
    'two-phase-commit',
    'primary-replica',
    'single-copy',
    'lease',
    'outbox',
  ],
];
const available = (run = 'main'): Fact => ({ ops: { phase: 'during' }, are: { class: 'ok' }, run });
/** A system that answers no read gives no wrong answer. */
const consistent = (run = 'main'): Fact => ({
  any: [
    { verdict: 'linearizable', run },
    { ops: { kind: 'read', class: 'ok' }, count: 0, run },
  ],
});
const both = (run = 'main'): Fact => ({ all: [available(run), consistent(run)] });
const inGroup = (at: string, kind: 'read' | 'write', count: number): Fact => ({
  ops: { phase: 'during', at, kind, class: 'ok' },
  count,
});

export const allThree: LessonFacts = {
  id: '30-all-three',
  minutes: 10,
  claims: ['D1', 'M1', 'RF1', 'R2', 'D6', 'Q1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 56000,
    steps: [
      { at: 15000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
      { at: 20000, do: 'cut', between: ['A', 'B'] },
      { at: 30000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 33000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 41000, do: 'read', node: 'n2', key: 'colour' },
      { at: 41000, do: 'read', node: 'n5', key: 'colour' },
    ],
  },
  runs: Object.fromEntries(OTHERS.map((system) => [system, { system }])),
  view: { kind: 'copies', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'rules', until: 19000 },
    { kind: 'scene', id: 'definitions', until: 20000 },
    { kind: 'question', preview: [20000, 30000, 33000, 41000] },
    { kind: 'scene', id: 'partition', until: 30000 },
    {
      kind: 'scene',
      id: 'writes',
      until: 41000,
      when: { all: [inGroup('A', 'write', 0), inGroup('B', 'write', 1)] },
    },
    { kind: 'scene', id: 'reads', until: 56000, when: { all: [inGroup('A', 'read', 0), consistent()] } },
    { kind: 'scene', id: 'ap-writes', run: 'last-write-wins', from: 20000, until: 41000, when: available() },
    {
      kind: 'scene',
      id: 'ap-reads',
      run: 'last-write-wins',
      until: 56000,
      when: { all: [available(), { ops: { at: 'n2' }, are: { got: 'blue' } }] },
    },
    {
      kind: 'compare',
      id: 'all',
      runs: ['main', ...OTHERS],
      checks: [
        { id: 'available', when: available() },
        { id: 'consistent', when: consistent() },
      ],
      when: { none: both() },
    },
    { kind: 'result', votesOnly: true },
    { kind: 'term', id: 'theorem' },
  ],
  choices: [{ all: [both(), both('zookeeper'), both('mongodb')] }, both('single-copy'), { none: both() }],
  expected: 2,
  apply: { expected: 1 },
};
