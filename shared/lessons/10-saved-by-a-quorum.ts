import type { LessonFacts } from '../teaching/lesson.ts';

export const savedByAQuorum: LessonFacts = {
  id: '10-saved-by-a-quorum',
  minutes: 8,
  claims: ['QF', 'A3', 'T3', 'C4'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { consistency: 'QUORUM' },
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 24000,
    steps: [
      { at: 1000, do: 'skew', node: 'n1', offset: 60000 },
      { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 12000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 18000, do: 'read', node: 'n3', key: 'colour' },
      { at: 20000, do: 'read', node: 'n2', key: 'colour' },
    ],
  },
  choices: [
    { ops: { kind: 'read' }, are: { got: 'blue' } },
    { ops: { kind: 'read' }, are: { got: 'red' } },
    { all: [{ ops: { kind: 'read', got: 'red' } }, { ops: { kind: 'read', got: 'blue' } }] },
  ],
  expected: 1,
  also: {
    all: [
      { verdict: 'linearizable', is: 'violated' },
      { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 },
      { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'etcd' },
      { ops: { phase: 'after', kind: 'read', got: 'blue' }, count: 2, run: 'unfinished' },
      { ops: { phase: 'after', kind: 'read', got: 'red' }, count: 1, run: 'unfinished' },
      { verdict: 'linearizable', is: 'violated', run: 'unfinished' },
    ],
  },
  runs: {
    etcd: {
      system: 'etcd',
      steps: [
        { at: 1000, do: 'skew', node: 'n1', offset: 60000 },
        { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
        { at: 12000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
        { at: 18000, do: 'read', node: 'n3', key: 'colour' },
      ],
      knobs: {},
    },
    unfinished: {
      knobs: { consistency: 'QUORUM', readRepair: 'NONE', maxHintWindow: 0 },
      until: 32000,
      steps: [
        { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 11000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 16000, do: 'heal' },
        { at: 20000, do: 'read', node: 'n1', key: 'colour' },
        { at: 24000, do: 'read', node: 'n3', key: 'colour' },
        { at: 28000, do: 'read', node: 'n1', key: 'colour' },
      ],
    },
  },
};
