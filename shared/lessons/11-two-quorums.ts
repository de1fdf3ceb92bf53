import type { LessonFacts } from '../teaching/lesson.ts';

export const twoQuorums: LessonFacts = {
  id: '11-two-quorums',
  minutes: 8,
  claims: ['QF', 'D17', 'A1'],
  script: {
    seed: 1,
    system: 'dynamo',
    nodes: 6,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] },
    until: 44000,
    steps: [
      { at: 3000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 7000, do: 'cut', between: ['A', 'B'] },
      { at: 12000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 15000, do: 'write', node: 'n5', key: 'colour', value: 'green' },
      { at: 18000, do: 'read', node: 'n2', key: 'colour' },
      { at: 19000, do: 'read', node: 'n6', key: 'colour' },
      { at: 24000, do: 'heal' },
      { at: 40000, do: 'read', node: 'n1', key: 'colour' },
    ],
  },
  choices: [
    { ops: { phase: 'during', kind: 'write' }, are: { class: 'ok' } },
    { ops: { phase: 'during', kind: 'write', class: 'ok' }, count: 0 },
    {
      any: [
        {
          all: [
            { ops: { phase: 'during', at: 'A', kind: 'write' }, are: { class: 'ok' } },
            { ops: { phase: 'during', at: 'B', kind: 'write', class: 'ok' }, count: 0 },
          ],
        },
        {
          all: [
            { ops: { phase: 'during', at: 'A', kind: 'write', class: 'ok' }, count: 0 },
            { ops: { phase: 'during', at: 'B', kind: 'write' }, are: { class: 'ok' } },
          ],
        },
      ],
    },
  ],
  expected: 0,
  also: {
    all: [
      { ops: { phase: 'after', kind: 'read' }, are: { values: 2 } },
      { ops: { phase: 'during', class: ['fail', 'info'] }, count: { min: 1 }, run: 'strict' },
    ],
  },
  runs: { strict: { knobs: { sloppy: false } } },
};
