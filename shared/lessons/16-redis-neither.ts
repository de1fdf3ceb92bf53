import type { LessonFacts } from '../teaching/lesson.ts';

export const redisNeither: LessonFacts = {
  id: '16-redis-neither',
  minutes: 9,
  claims: ['D5', 'C1', 'C6r', 'PP1', 'IM2'],
  script: {
    seed: 1,
    system: 'redis-cluster',
    nodes: 6,
    groups: { A: ['n2', 'n4'], B: ['n1', 'n3', 'n5', 'n6'] },
    until: 100000,
    steps: [
      { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 10000, do: 'cut', between: ['A', 'B'] },
      { at: 15000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 42000, do: 'write', node: 'n4', key: 'colour', value: 'teal' },
      { at: 62000, do: 'read', node: 'n1', key: 'colour' },
      { at: 70000, do: 'heal' },
      { at: 95000, do: 'read', node: 'n2', key: 'colour' },
    ],
  },
  choices: [
    {
      all: [
        { ops: { lost: true }, count: 0 },
        { not: { ops: { phase: 'during', at: 'A', kind: 'write' }, are: { class: 'ok' } } },
      ],
    },
    { ops: { phase: 'during', at: 'A', kind: 'write' }, are: { class: 'ok' } },
    {
      all: [
        { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 },
        { ops: { value: 'teal', class: 'ok' }, count: 0 },
      ],
    },
  ],
  expected: 2,
};
