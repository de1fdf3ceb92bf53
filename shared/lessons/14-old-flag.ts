import type { LessonFacts } from '../teaching/lesson.ts';

export const oldFlag: LessonFacts = {
  id: '14-old-flag',
  minutes: 8,
  claims: ['C6z', 'D13', 'T3', 'C8', 'IM2'],
  script: {
    seed: 1,
    system: 'zookeeper',
    workload: 'configuration',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 95000,
    steps: [
      { at: 30000, do: 'write', node: 'n4', key: 'feature', value: 'on' },
      { at: 33000, do: 'read', node: 'n1', key: 'feature' },
      { at: 36000, do: 'cut', between: ['A', 'B'] },
      { at: 37500, do: 'write', node: 'n4', key: 'feature', value: 'off' },
      { at: 39500, do: 'read', node: 'n1', key: 'feature' },
      { at: 40500, do: 'read', node: 'n1', key: 'feature', options: { sync: true } },
      { at: 55000, do: 'read', node: 'n1', key: 'feature' },
      { at: 70000, do: 'heal' },
      { at: 90000, do: 'read', node: 'n1', key: 'feature' },
    ],
  },
  choices: [
    { ops: { phase: 'during', at: 'A', kind: 'read', got: 'on' } },
    { ops: { phase: 'during', at: 'A', kind: 'read', class: 'ok' }, count: 0 },
    { ops: { phase: 'during', at: 'A', kind: 'read', got: 'off' } },
  ],
  expected: 0,
  also: { ops: { phase: 'during', at: 'A', kind: 'read', class: 'fail' }, count: 2 },
};
