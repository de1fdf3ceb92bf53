import type { LessonFacts } from '../teaching/lesson.ts';

export const allThree: LessonFacts = {
  id: '30-all-three',
  minutes: 10,
  claims: ['D1', 'M1', 'RF1', 'R2', 'D6', 'Q1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 62000,
    steps: [
      { at: 20000, do: 'cut', between: ['A', 'B'] },
      { at: 32000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 35000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 38000, do: 'read', node: 'n1', key: 'colour' },
      { at: 41000, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  choices: [
    {
      all: [
        {
          all: [
            { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'main' },
            { verdict: 'linearizable', run: 'main' },
          ],
        },
        {
          all: [
            { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'zookeeper' },
            { verdict: 'linearizable', run: 'zookeeper' },
          ],
        },
        {
          all: [
            { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'mongodb' },
            { verdict: 'linearizable', run: 'mongodb' },
          ],
        },
      ],
    },
    {
      all: [
        { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'single-copy' },
        { verdict: 'linearizable', run: 'single-copy' },
      ],
    },
    { none: { all: [{ ops: { phase: 'during' }, are: { class: 'ok' } }, { verdict: 'linearizable' }] } },
  ],
  expected: 2,
  runs: {
    zookeeper: { system: 'zookeeper' },
    mongodb: { system: 'mongodb' },
    hbase: { system: 'hbase' },
    'redis-cluster': { system: 'redis-cluster' },
    dynamodb: { system: 'dynamodb' },
    dynamo: { system: 'dynamo' },
    cassandra: { system: 'cassandra' },
    riak: { system: 'riak' },
    voldemort: { system: 'voldemort' },
    couchdb: { system: 'couchdb' },
    quorum: { system: 'quorum' },
    'last-write-wins': { system: 'last-write-wins' },
    'vector-clock': { system: 'vector-clock' },
    'two-phase-commit': { system: 'two-phase-commit' },
    'primary-replica': { system: 'primary-replica' },
    'single-copy': { system: 'single-copy' },
    lease: { system: 'lease' },
    outbox: { system: 'outbox' },
  },
};
