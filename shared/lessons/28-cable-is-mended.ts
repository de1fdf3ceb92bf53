import type { LessonFacts } from '../teaching/lesson.ts';

export const cableIsMended: LessonFacts = {
  id: '28-cable-is-mended',
  minutes: 8,
  claims: ['DP6', 'R9', 'C2', 'A2', 'M3', 'T3', 'RF3'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { maxHintWindow: 0, readRepair: 'NONE' },
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 112000,
    steps: [
      { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 30000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 38000, do: 'heal' },
      { at: 98000, do: 'read', node: 'n1', key: 'colour' },
      { at: 103000, do: 'sync', node: 'n1', key: 'colour' },
      { at: 108000, do: 'read', node: 'n1', key: 'colour' },
    ],
  },
  choices: [
    { ops: { phase: 'after', kind: 'read', got: 'red' }, count: 0 },
    { ops: { phase: 'after', kind: 'read', got: 'red' }, count: 1 },
    { ops: { phase: 'after', kind: 'read', class: 'ok' }, count: 0 },
  ],
  expected: 1,
  also: {
    all: [
      { ops: { phase: 'after', kind: 'read' }, last: { got: 'blue' } },
      { ops: { phase: 'after', kind: 'read' }, are: { got: 'blue' }, run: 'defaults' },
    ],
  },
  runs: {
    defaults: {
      steps: [
        { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 30000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
        { at: 38000, do: 'heal' },
        { at: 98000, do: 'read', node: 'n1', key: 'colour' },
      ],
      knobs: {},
    },
  },
};
