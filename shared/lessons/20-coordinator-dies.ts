import type { LessonFacts } from '../teaching/lesson.ts';

export const coordinatorDies: LessonFacts = {
  id: '20-coordinator-dies',
  minutes: 9,
  claims: ['C5', 'S1', 'C7'],
  script: {
    seed: 1,
    system: 'two-phase-commit',
    workload: 'bank',
    nodes: 4,
    groups: { rest: ['n2', 'n3', 'n4'] },
    until: 50000,
    steps: [
      { at: 3000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 10 },
      {
        at: 7000,
        do: 'transfer',
        node: 'n1',
        key: 'alice',
        to: 'bob',
        value: 25,
        options: { crash: 'before-deciding' },
      },
      { at: 10000, do: 'read', node: 'n2', key: 'alice' },
      { at: 12000, do: 'read', node: 'n3', key: 'bob' },
      { at: 35000, do: 'restart', node: 'n1' },
      { at: 45000, do: 'read', node: 'n3', key: 'alice' },
      { at: 47000, do: 'read', node: 'n4', key: 'bob' },
    ],
  },
  choices: [
    { ops: { phase: 'before', kind: 'read' }, are: { class: 'fail', error: 'Lock wait timeout' } },
    { ops: { phase: 'before', kind: 'read', at: 'rest', class: 'ok', got: 65 } },
    { ops: { phase: 'before', kind: 'read', at: 'rest', class: 'ok', got: 90 } },
  ],
  expected: 0,
  also: {
    all: [
      { ops: { phase: 'after', kind: 'read' }, are: { class: 'ok' } },
      { not: { mishap: 'money made or lost' } },
    ],
  },
};
