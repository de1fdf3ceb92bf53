import type { LessonFacts } from '../teaching/lesson.ts';

export const onlyLooking: LessonFacts = {
  id: '21-only-looking',
  minutes: 8,
  claims: ['PP4', 'S1r', 'A8', 'D10', 'D13'],
  script: {
    seed: 1,
    system: 'primary-replica',
    workload: 'bank',
    nodes: 5,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
    until: 36000,
    steps: [
      { at: 3000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 10 },
      { at: 5000, do: 'read', node: 'n4', key: 'alice' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 12000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 80 },
      { at: 15000, do: 'read', node: 'n4', key: 'alice' },
      { at: 18000, do: 'read', node: 'n4', key: 'alice', options: { from: 'primary' } },
      { at: 28000, do: 'heal' },
      { at: 33000, do: 'read', node: 'n4', key: 'alice' },
    ],
  },
  choices: [
    { ops: { phase: 'during', at: 'B', kind: 'read', got: 10 } },
    { ops: { phase: 'during', at: 'B', kind: 'read', class: 'ok' }, count: 0 },
    { ops: { phase: 'during', at: 'B', kind: 'read', got: 90 } },
  ],
  expected: 2,
  also: { ops: { phase: 'during', at: 'B', kind: 'read', class: 'fail' }, count: 1 },
};
