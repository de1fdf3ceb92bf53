import type { LessonFacts } from '../teaching/lesson.ts';

export const spendItTwice: LessonFacts = {
  id: '19-spend-it-twice',
  minutes: 9,
  claims: ['D10', 'D18', 'C7', 'C8', 'R3', 'A9', 'DS1'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    workload: 'bank',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 47000,
    steps: [
      { at: 5000, do: 'cut', between: ['A', 'B'] },
      { at: 14000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 50 },
      { at: 15500, do: 'transfer', node: 'n2', key: 'alice', to: 'bob', value: 50 },
      { at: 17000, do: 'transfer', node: 'n4', key: 'alice', to: 'carol', value: 50 },
      { at: 18500, do: 'transfer', node: 'n5', key: 'alice', to: 'carol', value: 50 },
      { at: 32000, do: 'heal' },
      { at: 42000, do: 'read', node: 'n4', key: 'alice' },
      { at: 43000, do: 'read', node: 'n4', key: 'bob' },
      { at: 44000, do: 'read', node: 'n4', key: 'carol' },
    ],
  },
  choices: [
    {
      all: [
        { ops: { phase: 'during', kind: 'transfer', class: 'ok' }, count: 2 },
        { not: { mishap: 'money made or lost' } },
      ],
    },
    {
      all: [
        { ops: { phase: 'during', kind: 'transfer', class: 'ok' }, count: 4 },
        { not: { mishap: 'money made or lost' } },
      ],
    },
    { ops: { phase: 'during', kind: 'transfer', class: 'ok' }, count: 0 },
    {
      all: [
        { ops: { phase: 'during', kind: 'transfer', class: 'ok' }, count: 4 },
        { mishap: 'money made or lost' },
      ],
    },
  ],
  expected: 3,
  also: {
    all: [
      { mishap: 'double spend' },
      { ops: { phase: 'during', kind: 'transfer', class: 'ok', at: 'B' }, count: 2, run: 'etcd' },
      { ops: { phase: 'during', kind: 'transfer', at: 'A', class: 'ok' }, count: 0, run: 'etcd' },
      { verdict: 'linearizable', run: 'etcd' },
    ],
  },
  runs: { etcd: { system: 'etcd' } },
};
