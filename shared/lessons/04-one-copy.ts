import type { LessonFacts } from '../teaching/lesson.ts';

export const oneCopy: LessonFacts = {
  id: '04-one-copy',
  minutes: 6,
  claims: ['D1', 'M1', 'M2', 'M7', 'RF1', 'RF6'],
  script: {
    seed: 1,
    system: 'single-copy',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 28000,
    steps: [
      { at: 3000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
      { at: 5000, do: 'read', node: 'n5', key: 'colour' },
      { at: 7000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'read', node: 'n5', key: 'colour' },
      { at: 11000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 12000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 22000, do: 'heal' },
      { at: 25000, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  choices: [
    { ops: { phase: 'during', at: 'B', kind: 'read', got: 'red' } },
    { ops: { phase: 'during', at: 'B' }, are: { class: 'ok' } },
    { ops: { phase: 'during', at: 'B', class: 'ok' }, count: 0 },
  ],
  expected: 2,
  also: { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' } },
};
