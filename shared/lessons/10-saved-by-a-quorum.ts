import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const reads = (got: string): Fact => ({ ops: { kind: 'read' }, are: { got } });
const blueConfirmed: Fact = { ops: { value: 'blue' }, are: { class: 'ok' } };

export const savedByAQuorum: LessonFacts = {
  id: '10-saved-by-a-quorum',
  minutes: 8,
  claims: ['QF', 'A3', 'T3', 'C4'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { consistency: 'QUORUM' },
    nodes: 3,
    until: 17000,
    steps: [
      { at: 2000, do: 'skew', node: 'n1', offset: 60000 },
      { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 12000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 15000, do: 'read', node: 'n2', key: 'colour' },
      { at: 15000, do: 'read', node: 'n3', key: 'colour' },
    ],
  },
  runs: { log: { system: 'etcd', knobs: {} } },
  view: { kind: 'clocks', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'quorums', until: 1000, view: { kind: 'quorum', keys: ['colour'] } },
    { kind: 'scene', id: 'timestamps', until: 2000 },
    { kind: 'scene', id: 'skew', until: 5000 },
    { kind: 'question', preview: [5000, 12000] },
    { kind: 'scene', id: 'red', until: 12000, when: { held: 'colour', is: 'red' } },
    {
      kind: 'scene',
      id: 'blue',
      until: 15000,
      when: { all: [blueConfirmed, { held: 'colour', is: 'red' }] },
    },
    { kind: 'scene', id: 'reads', until: 17000, when: reads('red') },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'log',
      run: 'log',
      until: 15000,
      view: { kind: 'log', keys: ['colour'] },
      when: { held: 'colour', is: 'blue' },
    },
    {
      kind: 'compare',
      id: 'orders',
      runs: ['main', 'log'],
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
  apply: { expected: 2 },
};
