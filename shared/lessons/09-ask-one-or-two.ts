import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const ONE = { consistency: 'ONE' };
const isolatedReads = { phase: 'during', at: 'A', kind: 'read' } as const;
const readsRedThen = (last: { got: string } | { class: 'fail' }): Fact => ({
  all: [{ ops: { ...isolatedReads, got: 'red' } }, { ops: isolatedReads, last }],
});

export const askOneOrTwo: LessonFacts = {
  id: '09-ask-one-or-two',
  minutes: 8,
  claims: ['QF', 'C4', 'D2', 'DP2'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { consistency: 'QUORUM' },
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 19000,
    steps: [
      { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 7000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
      { at: 9000, do: 'read', node: 'n1', key: 'colour', options: ONE },
      { at: 11000, do: 'read', node: 'n1', key: 'colour' },
      { at: 17000, do: 'read', node: 'n2', key: 'colour' },
    ],
  },
  runs: {
    overlap: {
      knobs: { consistency: 'QUORUM', maxHintWindow: 0, readRepair: 'NONE' },
      groups: {},
      until: 45000,
      steps: [
        { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
        { at: 6000, do: 'crash', node: 'n1' },
        { at: 7000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
        { at: 10000, do: 'restart', node: 'n1' },
        { at: 44000, do: 'read', node: 'n1', key: 'colour' },
      ],
    },
  },
  view: { kind: 'quorum', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'red', until: 5000 },
    { kind: 'scene', id: 'reads', until: 6000, view: { kind: 'copies', keys: ['colour'] } },
    { kind: 'question', preview: [6000, 7000, 9000, 11000] },
    {
      kind: 'scene',
      id: 'green',
      until: 9000,
      when: {
        all: [
          { ops: { value: 'green' }, are: { class: 'ok' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    {
      kind: 'scene',
      id: 'one',
      until: 11000,
      when: { ops: isolatedReads, last: { got: 'red', stale: true } },
    },
    { kind: 'scene', id: 'two', until: 17000, when: { ops: isolatedReads, last: { class: 'fail' } } },
    {
      kind: 'scene',
      id: 'majority',
      until: 19000,
      when: { ops: { at: 'B', kind: 'read' }, are: { got: 'green' } },
    },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'overlap',
      run: 'overlap',
      from: 40000,
      until: 45000,
      focus: ['n1'],
      when: {
        all: [
          { ops: { kind: 'read' }, are: { got: 'green' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
  ],
  choices: [
    { ops: isolatedReads, are: { got: 'green' } },
    readsRedThen({ got: 'green' }),
    { ops: { ...isolatedReads, class: 'ok' }, count: 0 },
    readsRedThen({ class: 'fail' }),
  ],
  expected: 3,
  also: { ops: { kind: 'read' }, are: { got: 'green' }, run: 'overlap' },
  apply: { expected: 1 },
};
