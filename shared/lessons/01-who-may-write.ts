import type { LessonFacts } from '../teaching/lesson.ts';

export const whoMayWrite: LessonFacts = {
  id: '01-who-may-write',
  minutes: 8,
  claims: ['D4', 'D6', 'D7', 'D8', 'D12', 'T1', 'C2', 'R1', 'R2'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 50000,
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      { at: 8000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
      { at: 12000, do: 'cut', between: ['A', 'B'] },
      { at: 20000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 22000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 24000, do: 'read', node: 'n5', key: 'colour' },
      { at: 38000, do: 'heal' },
      { at: 44000, do: 'read', node: 'n1', key: 'colour' },
    ],
  },
  choices: [
    { ops: { phase: 'during', kind: 'write', class: 'ok' }, count: 0 },
    {
      all: [
        { ops: { phase: 'during', kind: 'write', at: 'A', class: 'ok' }, count: 0 },
        { ops: { phase: 'during', kind: 'write', at: 'B' }, are: { class: 'ok' } },
      ],
    },
    {
      all: [
        { ops: { phase: 'during', kind: 'write', at: 'A' }, are: { class: 'ok' } },
        { ops: { phase: 'during', kind: 'write', at: 'B', class: 'ok' }, count: 0 },
      ],
    },
    {
      all: [
        { ops: { phase: 'during', kind: 'write', at: 'A' }, are: { class: 'ok' } },
        { ops: { phase: 'during', kind: 'write', at: 'B' }, are: { class: 'ok' } },
      ],
    },
  ],
  expected: 1,
  also: { all: [{ verdict: 'linearizable' }, { divergence: { min: 5000 } }] },
};
