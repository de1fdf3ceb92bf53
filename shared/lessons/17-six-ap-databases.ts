import type { View } from '../scene/view.ts';
import type { Step } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';
import { sequence } from './views.ts';

/** `wait`: how long the nodes get to notice the partition, and then the heal. */
const stepsWith = (wait: number): Step[] => [
  { at: 5000, do: 'write', node: 'n3', key: 'colour', value: 'grey' },
  { at: 9000, do: 'cut', between: ['A', 'B'] },
  { at: 9000 + wait, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 12000 + wait, do: 'write', node: 'n5', key: 'colour', value: 'orange' },
  { at: 15000 + wait, do: 'read', node: 'n4', key: 'colour' },
  { at: 15000 + wait, do: 'read', node: 'n2', key: 'colour' },
  { at: 21000 + wait, do: 'heal' },
  { at: 21000 + 2 * wait, do: 'read', node: 'n2', key: 'colour' },
];
/** Riak needs a minute to give up on a node. */
const patient = { steps: stepsWith(75000), until: 174000, knobs: {} };
const during = (got: string): Fact => ({ ops: { phase: 'during', at: 'A', kind: 'read' }, last: { got } });
const finalOrange: Fact = { ops: { phase: 'after', kind: 'read' }, are: { got: 'orange' } };
const bothAccepted: Fact = {
  ops: { phase: 'during', kind: 'write' },
  are: { class: 'ok', took: { max: 5000 } },
};
const bothKept: Fact = { not: { held: 'colour', distinct: 1 } };
/** Riak also keeps grey, which neither writer had read. */
const readsBoth: Fact = {
  any: [2, 3].map((values) => ({ ops: { phase: 'after', kind: 'read' }, are: { values } })),
};
const copies: View = { kind: 'copies', keys: ['colour'] };
const clocksFrom = (from: number): View => ({
  kind: 'clocks',
  keys: ['colour'],
  messages: { hide: ['ok', 'commit', 'heartbeat'], from },
});
const items: View = {
  kind: 'copies',
  keys: ['colour', 'size'],
  places: { n1: [25, 50], n2: [75, 50] },
  messages: { hide: ['ok'] },
};

export const sixApDatabases: LessonFacts = {
  id: '17-six-ap-databases',
  claims: ['A5', 'A5d', 'A5c', 'D5', 'T5'],
  script: {
    seed: 1,
    system: 'dynamodb',
    knobs: { mode: 'global-eventual', regions: 2 },
    nodes: 6,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] },
    until: 53000,
    steps: [{ at: 3000, do: 'write', node: 'n6', key: 'colour', value: 'purple' }, ...stepsWith(15000)],
  },
  runs: {
    cassandra: { ...patient, system: 'cassandra' },
    riak: { ...patient, system: 'riak', knobs: { allowMult: false } },
    siblings: { ...patient, system: 'riak', knobs: { allowMult: true } },
    couchdb: { ...patient, system: 'couchdb' },
    dynamo: { ...patient, system: 'dynamo' },
    items: {
      system: 'last-write-wins',
      knobs: {},
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 20000,
      steps: [
        { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
        { at: 1500, do: 'write', node: 'n1', key: 'size', value: 'small' },
        { at: 3000, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 5000, do: 'write', node: 'n1', key: 'size', value: 'large' },
        { at: 6000, do: 'write', node: 'n2', key: 'colour', value: 'orange' },
        { at: 8000, do: 'heal' },
      ],
    },
  },
  view: clocksFrom(0),
  slides: [
    {
      kind: 'scene',
      id: 'regions',
      from: 3000,
      until: 5000,
      view: sequence(['n6', 'n5', 'n2'], ['ok', 'commit', 'heartbeat']),
      when: { held: 'colour', is: 'purple' },
    },
    {
      kind: 'scene',
      id: 'rule',
      until: 9000,
      view: sequence(['n2', 'n5'], ['ok', 'commit', 'heartbeat'], { timestamps: true, requests: 0 }),
      when: { held: 'colour', is: 'grey' },
    },
    { kind: 'question', preview: [9000, 24000, 27000], view: copies },
    {
      kind: 'scene',
      id: 'blue',
      until: 24300,
      view: { ...clocksFrom(0), messages: { hide: ['all'] } },
      when: bothAccepted,
    },
    {
      kind: 'scene',
      id: 'orange',
      until: 27300,
      view: { ...clocksFrom(0), messages: { hide: ['all'] } },
      when: bothAccepted,
    },
    {
      kind: 'scene',
      id: 'read',
      until: 31000,
      view: { ...copies, messages: { hide: ['write', 'heartbeat'] } },
      when: { all: [during('blue'), { verdict: 'linearizable', is: 'violated' }] },
    },
    {
      kind: 'scene',
      id: 'heal',
      until: 53000,
      view: sequence(['n2', 'n5'], ['ok', 'commit', 'heartbeat'], { timestamps: true, from: 35900 }),
      when: { all: [{ held: 'colour', is: 'orange' }, finalOrange] },
    },
    { kind: 'result', picture: { view: { kind: 'timeline', nodes: ['n1', 'n2', 'n5'], from: 20000 } } },
    {
      kind: 'recap',
      id: 'siblings',
      run: 'dynamo',
      from: 171000,
      view: { ...copies, nodes: ['n2', 'n4'] },
      when: { all: [bothKept, readsBoth] },
    },
    {
      kind: 'term',
      id: 'resolution',
      picture: { run: 'couchdb', from: 171000, view: { ...copies, nodes: ['n2', 'n4'] } },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'cassandra', 'riak', 'couchdb', 'siblings', 'dynamo'],
      checks: [
        { id: 'kept', when: bothKept },
        { id: 'shown', when: readsBoth },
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
    { all: [during('orange'), finalOrange] },
    { all: [during('blue'), finalOrange] },
    { all: [during('blue'), { held: 'colour', is: 'blue' }] },
    { all: [{ ops: { phase: 'during', at: 'A', kind: 'read', class: 'ok' }, count: 0 }, finalOrange] },
  ],
  expected: 1,
  also: {
    all: [
      ...['cassandra', 'riak'].map((run): Fact => ({ held: 'colour', is: 'orange', run })),
      { held: 'colour', distinct: 2, run: 'couchdb' },
    ],
  },
  apply: {
    expected: 2,
    about: { run: 'items', at: 8000 },
    preview: [],
    view: items,
    answer: {
      id: 'per-item',
      run: 'items',
      from: 8000,
      until: 9500,
      view: sequence(['n1', 'n2'], ['ok']),
      when: {
        all: [
          { held: 'colour', is: 'orange' },
          { held: 'size', is: 'large' },
        ],
      },
    },
  },
};
