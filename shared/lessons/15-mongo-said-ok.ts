import type { LessonFacts } from '../teaching/lesson.ts';

export const mongoSaidOk: LessonFacts = {
  id: '15-mongo-said-ok',
  minutes: 9,
  claims: ['D5', 'C1', 'C6m', 'IM4', 'DP2', 'M5', 'T3'],
  script: {
    seed: 1,
    system: 'mongodb',
    knobs: { priority: 2 },
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 118000,
    steps: [
      { at: 30000, do: 'write', node: 'n4', key: 'colour', value: 'red', options: { w: 'majority' } },
      { at: 35000, do: 'cut', between: ['A', 'B'] },
      { at: 38000, do: 'write', node: 'n1', key: 'colour', value: 'blue', options: { w: 1 } },
      { at: 65000, do: 'read', node: 'n4', key: 'colour' },
      { at: 68000, do: 'write', node: 'n4', key: 'dish', value: 'rice', options: { w: 'majority' } },
      { at: 78000, do: 'heal' },
      { at: 112000, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  choices: [
    { ops: { phase: 'after', kind: 'read' }, last: { got: 'blue' } },
    { ops: { phase: 'during', at: 'A', kind: 'write', class: 'ok' }, count: 0 },
    { ops: { phase: 'after', kind: 'read' }, last: { values: 2 } },
    { ops: { phase: 'after', kind: 'read' }, last: { got: 'red' } },
  ],
  expected: 3,
  also: {
    all: [
      { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 },
      { ops: { value: 'blue' }, are: { took: { min: 20000 } }, run: 'majority' },
      { ops: { lost: true }, count: 0, run: 'majority' },
    ],
  },
  runs: {
    majority: {
      steps: [
        { at: 30000, do: 'write', node: 'n4', key: 'colour', value: 'red', options: { w: 'majority' } },
        { at: 35000, do: 'cut', between: ['A', 'B'] },
        { at: 38000, do: 'write', node: 'n1', key: 'colour', value: 'blue', options: { w: 'majority' } },
        { at: 65000, do: 'read', node: 'n4', key: 'colour' },
        { at: 68000, do: 'write', node: 'n4', key: 'dish', value: 'rice', options: { w: 'majority' } },
        { at: 78000, do: 'heal' },
        { at: 112000, do: 'read', node: 'n4', key: 'colour' },
      ],
    },
  },
};
