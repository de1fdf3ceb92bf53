import type { Step } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

/** `wait`: how long the nodes get to notice the partition, and then the heal. */
const stepsWith = (wait: number): Step[] => [
  { at: 5000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
  { at: 9000, do: 'cut', between: ['A', 'B'] },
  { at: 9000 + wait, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 12000 + wait, do: 'write', node: 'n5', key: 'colour', value: 'green' },
  { at: 15000 + wait, do: 'read', node: 'n2', key: 'colour' },
  { at: 21000 + wait, do: 'heal' },
  { at: 21000 + 2 * wait, do: 'read', node: 'n3', key: 'colour' },
  { at: 21000 + 2 * wait, do: 'read', node: 'n6', key: 'colour' },
];
/** Riak needs a minute to give up on a node. */
const patient = { steps: stepsWith(75000), until: 174000, knobs: {} };
const during = (got: string): Fact => ({ ops: { phase: 'during', kind: 'read' }, last: { got } });
const finalGreen: Fact = { ops: { phase: 'after', kind: 'read' }, are: { got: 'green' } };
const bothAccepted: Fact = {
  ops: { phase: 'during', kind: 'write' },
  are: { class: 'ok', took: { max: 5000 } },
};
const bothKept: Fact = { not: { held: 'colour', distinct: 1 } };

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
    until: 53000,
    steps: stepsWith(15000),
  },
  runs: {
    cassandra: { ...patient, system: 'cassandra' },
    riak: { ...patient, system: 'riak' },
    siblings: { ...patient, system: 'riak', knobs: { allowMult: true } },
    couchdb: { ...patient, system: 'couchdb' },
    dynamo: { ...patient, system: 'dynamo' },
  },
  view: { kind: 'clocks', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'regions', until: 8000, when: { held: 'colour', is: 'red' } },
    { kind: 'scene', id: 'rule', until: 9000 },
    { kind: 'question', preview: [9000, 24000, 27000, 30000], view: { kind: 'copies', keys: ['colour'] } },
    { kind: 'scene', id: 'partition', until: 24000 },
    { kind: 'scene', id: 'writes', until: 30000, when: bothAccepted },
    {
      kind: 'scene',
      id: 'read',
      until: 36000,
      when: { all: [during('blue'), { verdict: 'linearizable', is: 'violated' }] },
    },
    { kind: 'scene', id: 'heal', until: 53000, when: { all: [finalGreen, { held: 'colour', is: 'green' }] } },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'siblings',
      run: 'dynamo',
      from: 171000,
      until: 174000,
      view: { kind: 'copies', keys: ['colour'] },
      focus: ['n3', 'n6'],
      when: bothKept,
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'cassandra', 'riak', 'siblings', 'couchdb', 'dynamo'],
      checks: [
        { id: 'accepted', when: bothAccepted },
        { id: 'kept', when: bothKept },
      ],
      when: {
        all: [
          { none: { not: bothAccepted } },
          { not: bothKept },
          { held: 'colour', distinct: 2, run: 'dynamo' },
        ],
      },
    },
  ],
  choices: [
    { all: [during('green'), finalGreen] },
    { all: [during('blue'), finalGreen] },
    { all: [during('blue'), { held: 'colour', is: 'blue' }] },
    { all: [{ ops: { phase: 'during', kind: 'read', class: 'ok' }, count: 0 }, finalGreen] },
  ],
  expected: 1,
  also: {
    all: [
      ...['cassandra', 'riak'].map((run): Fact => ({ held: 'colour', is: 'green', run })),
      { held: 'colour', distinct: 2, run: 'couchdb' },
    ],
  },
  apply: { expected: 2 },
};
