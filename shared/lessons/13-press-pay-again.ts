import type { LessonFacts } from '../teaching/lesson.ts';

export const pressPayAgain: LessonFacts = {
  id: '13-press-pay-again',
  minutes: 8,
  claims: ['C3', 'C5', 'D16'],
  script: {
    seed: 1,
    system: 'single-copy',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 30000,
    steps: [
      { at: 3000, do: 'increment', node: 'n4', key: 'bill', value: 20 },
      { at: 6000, do: 'cut', from: 'A', to: 'B' },
      { at: 9000, do: 'increment', node: 'n4', key: 'bill', value: 20 },
      { at: 16000, do: 'increment', node: 'n4', key: 'bill', value: 20 },
      { at: 24000, do: 'heal' },
      { at: 27000, do: 'read', node: 'n4', key: 'bill' },
    ],
  },
  choices: [
    { ops: { phase: 'after', kind: 'read' }, last: { got: 20 } },
    { ops: { phase: 'after', kind: 'read' }, last: { got: 60 } },
    { ops: { phase: 'after', kind: 'read' }, last: { got: 40 } },
  ],
  expected: 1,
  also: {
    all: [
      { ops: { phase: 'during', kind: 'increment' }, are: { class: 'info' } },
      { ops: { value: 'blue', class: 'info' }, run: 'quorum', count: 1 },
      { ops: { phase: 'after', kind: 'read' }, last: { got: 'blue' }, run: 'quorum' },
    ],
  },
  runs: {
    quorum: {
      system: 'cassandra',
      knobs: { consistency: 'QUORUM' },
      nodes: 3,
      groups: { A: ['n1'], B: ['n2', 'n3'] },
      until: 48000,
      steps: [
        { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 12000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 16000, do: 'read', node: 'n2', key: 'colour' },
        { at: 22000, do: 'heal' },
        { at: 45000, do: 'read', node: 'n2', key: 'colour' },
      ],
    },
  },
};
