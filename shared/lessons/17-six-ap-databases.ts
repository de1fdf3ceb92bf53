import type { LessonFacts } from '../teaching/lesson.ts';

export const sixApDatabases: LessonFacts = {
  id: '17-six-ap-databases',
  minutes: 10,
  claims: ['A5', 'A5d', 'A5c', 'D5', 'T5'],
  script: {
    seed: 1,
    system: 'dynamodb',
    knobs: { mode: 'global-eventual', regions: 2 },
    nodes: 6,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] },
    until: 170000,
    steps: [
      { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 10000, do: 'cut', between: ['A', 'B'] },
      { at: 85000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 88000, do: 'write', node: 'n5', key: 'colour', value: 'green' },
      { at: 95000, do: 'heal' },
      { at: 165000, do: 'read', node: 'n1', key: 'colour' },
      { at: 167000, do: 'read', node: 'n5', key: 'colour' },
    ],
  },
  choices: [
    {
      any: [
        { ops: { phase: 'after', kind: 'read' }, last: { values: 2 } },
        { held: 'colour', distinct: 2 },
      ],
    },
    {
      all: [
        { held: 'colour', is: 'green' },
        { ops: { phase: 'after', kind: 'read' }, are: { got: 'green' } },
      ],
    },
    { held: 'colour', is: 'blue' },
  ],
  expected: 1,
  also: {
    all: [
      { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' } },
      { held: 'colour', is: 'green', run: 'cassandra' },
      { held: 'colour', is: 'green', run: 'riak' },
      { held: 'colour', distinct: 2, run: 'siblings' },
      { held: 'colour', distinct: 2, run: 'couchdb' },
      { held: 'colour', distinct: 2, run: 'dynamo' },
      { ops: { phase: 'after', kind: 'read' }, are: { got: 'navy' }, run: 'story' },
      { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' }, run: 'cassandra' },
      { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' }, run: 'riak' },
      { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' }, run: 'siblings' },
      { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' }, run: 'couchdb' },
      { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' }, run: 'dynamo' },
    ],
  },
  runs: {
    cassandra: { system: 'cassandra', knobs: {} },
    riak: { system: 'riak', knobs: {} },
    siblings: { system: 'riak', knobs: { allowMult: true } },
    couchdb: { system: 'couchdb', knobs: {} },
    dynamo: { system: 'dynamo', knobs: {} },
    story: {
      system: 'couchdb',
      nodes: 5,
      groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
      until: 95000,
      steps: [
        { at: 3000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
        { at: 7000, do: 'cut', between: ['A', 'B'] },
        { at: 11000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 13000, do: 'write', node: 'n1', key: 'colour', value: 'navy' },
        { at: 18000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
        { at: 23000, do: 'heal' },
        { at: 90000, do: 'read', node: 'n1', key: 'colour' },
        { at: 92000, do: 'read', node: 'n4', key: 'colour' },
      ],
      knobs: {},
    },
  },
};
