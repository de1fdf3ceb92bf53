import type { View } from '../scene/view.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const reads = (got: string): Fact => ({ ops: { kind: 'read' }, are: { got } });
const blueConfirmed: Fact = { ops: { value: 'blue' }, are: { class: 'ok' } };
const timeline: View = { kind: 'timeline', nodes: ['n1', 'n2', 'n3'], timestamps: true };
const clocks: View = { kind: 'clocks', keys: ['colour'] };

export const savedByAQuorum: LessonFacts = {
  id: '10-saved-by-a-quorum',
  claims: ['QF', 'A3', 'T3', 'C4'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { consistency: 'QUORUM' },
    nodes: 3,
    until: 22000,
    steps: [
      { at: 4000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
      { at: 6000, do: 'write', node: 'n2', key: 'colour', value: 'gold' },
      { at: 8000, do: 'skew', node: 'n1', offset: 60000 },
      { at: 10000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 17000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 20000, do: 'read', node: 'n2', key: 'colour' },
      { at: 20000, do: 'read', node: 'n3', key: 'colour' },
    ],
  },
  runs: {
    log: { system: 'etcd', knobs: {} },
    slow: {
      until: 73000,
      steps: [
        { at: 32000, do: 'skew', node: 'n2', offset: -30000 },
        { at: 40000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
        { at: 45000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
        { at: 46000, do: 'read', node: 'n3', key: 'colour' },
        { at: 71000, do: 'write', node: 'n2', key: 'colour', value: 'green' },
        { at: 72000, do: 'read', node: 'n3', key: 'colour' },
      ],
    },
  },
  view: clocks,
  slides: [
    { kind: 'scene', id: 'quorums', until: 6000, view: { kind: 'quorum', keys: ['colour'] } },
    { kind: 'scene', id: 'timestamps', until: 8000, when: { held: 'colour', is: 'gold' } },
    { kind: 'scene', id: 'skew', until: 10000 },
    { kind: 'question', preview: [10000, 17000] },
    { kind: 'scene', id: 'red', until: 17000, when: { held: 'colour', is: 'red' } },
    {
      kind: 'scene',
      id: 'blue',
      until: 20000,
      when: { all: [blueConfirmed, { held: 'colour', is: 'red' }] },
    },
    { kind: 'scene', id: 'reads', until: 22000, when: reads('red') },
    { kind: 'result', votesOnly: true },
    { kind: 'recap', id: 'order', view: { ...timeline, from: 8000 }, when: reads('red') },
    { kind: 'term', id: 'clock-skew' },
    {
      kind: 'scene',
      id: 'log',
      run: 'log',
      from: 17000,
      until: 20000,
      view: { kind: 'log', keys: ['colour'] },
      when: { held: 'colour', is: 'blue' },
    },
    {
      kind: 'compare',
      id: 'orders',
      runs: ['main', 'log'],
      tableOnly: true,
      checks: [
        { id: 'confirmed', when: blueConfirmed },
        { id: 'kept', when: reads('blue') },
      ],
      when: { all: [reads('red'), { held: 'colour', is: 'blue', run: 'log' }] },
    },
  ],
  choices: [
    reads('blue'),
    reads('red'),
    { all: [{ ops: { kind: 'read', got: 'red' } }, { ops: { kind: 'read', got: 'blue' } }] },
  ],
  expected: 1,
  also: {
    all: [
      { verdict: 'linearizable', is: 'violated' },
      { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 },
      { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'log' },
    ],
  },
  apply: {
    expected: 2,
    about: { run: 'slow', at: 41000 },
    preview: [],
    recap: {
      id: 'catching-up',
      run: 'slow',
      from: 40000,
      view: { ...timeline, from: 40000 },
      when: {
        all: [{ ops: { kind: 'read', got: 'red' } }, { ops: { kind: 'read' }, last: { got: 'green' } }],
      },
    },
  },
  summary: { from: 17000, until: 20000 },
};
