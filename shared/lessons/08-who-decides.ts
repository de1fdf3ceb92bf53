import type { LessonFacts } from '../teaching/lesson.ts';

export const whoDecides: LessonFacts = {
  id: '08-who-decides',
  minutes: 7,
  claims: ['A4', 'A5', 'Q3'],
  script: {
    seed: 1,
    system: 'vector-clock',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 37000,
    steps: [
      { at: 3000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 12000, do: 'write', node: 'n1', key: 'colour', value: 'navy' },
      { at: 15000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 20000, do: 'heal' },
      { at: 25000, do: 'read', node: 'n4', key: 'colour' },
      { at: 30000, do: 'write', node: 'n4', key: 'colour', value: 'teal' },
      { at: 34000, do: 'read', node: 'n1', key: 'colour' },
    ],
  },
  choices: [
    { ops: { phase: 'after', kind: 'read', values: 2 } },
    { ops: { phase: 'after', kind: 'read', got: 'navy' } },
    { ops: { phase: 'after', kind: 'read', got: 'green' } },
  ],
  expected: 0,
  also: { ops: { phase: 'after', kind: 'read' }, last: { got: 'teal' } },
};
