import type { LessonFacts } from '../teaching/lesson.ts';

export const applesAreBack: LessonFacts = {
  id: '07-apples-are-back',
  minutes: 9,
  claims: ['A2', 'A5', 'T5', 'R8', 'DP4'],
  script: {
    seed: 1,
    system: 'dynamo',
    knobs: { n: 5 },
    workload: 'cart',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 47000,
    steps: [
      { at: 3000, do: 'add', node: 'n1', key: 'cart', value: 'apples' },
      { at: 5000, do: 'add', node: 'n1', key: 'cart', value: 'bread' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 12000, do: 'remove', node: 'n1', key: 'cart', value: 'apples' },
      { at: 14000, do: 'read', node: 'n1', key: 'cart' },
      { at: 16000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
      { at: 21000, do: 'heal' },
      { at: 36000, do: 'read', node: 'n1', key: 'cart' },
      { at: 40000, do: 'add', node: 'n1', key: 'cart', value: 'dates' },
      { at: 44000, do: 'read', node: 'n4', key: 'cart' },
    ],
  },
  choices: [
    { ops: { phase: 'after', kind: 'read' }, last: { lacks: ['apples'] } },
    { ops: { phase: 'after', kind: 'read' }, last: { has: ['apples', 'cheese'] } },
    { ops: { phase: 'after', kind: 'read' }, last: { values: 2 } },
  ],
  expected: 1,
  also: {
    all: [
      { mishap: 'resurrected delete' },
      { ops: { phase: 'after', values: 2 } },
      { ops: { kind: 'remove', class: 'ok' }, count: 1 },
      { ops: { phase: 'after', kind: 'read' }, are: { got: ['bread', 'cheese'] }, run: 'set' },
    ],
  },
  runs: {
    set: {
      system: 'riak',
      knobs: { allowMult: true },
      groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
      until: 170000,
      steps: [
        { at: 3000, do: 'add', node: 'n1', key: 'cart', value: 'apples' },
        { at: 5000, do: 'add', node: 'n1', key: 'cart', value: 'bread' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 86000, do: 'remove', node: 'n3', key: 'cart', value: 'apples' },
        { at: 90000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
        { at: 95000, do: 'heal' },
        { at: 165000, do: 'read', node: 'n1', key: 'cart' },
        { at: 167000, do: 'read', node: 'n4', key: 'cart' },
      ],
    },
  },
};
