import type { LessonFacts } from '../teaching/lesson.ts';

export const answerBeforeQuestion: LessonFacts = {
  id: '24-answer-before-question',
  minutes: 8,
  claims: ['CL', 'PP3', 'S2', 'FR'],
  script: {
    seed: 1,
    system: 'outbox',
    workload: 'chat',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3'], C: ['n4', 'n5'] },
    until: 32000,
    steps: [
      { at: 3000, do: 'cut', between: ['A', 'C'] },
      { at: 7000, do: 'send', node: 'n1', key: 'room', value: 'Who has the key?' },
      { at: 10000, do: 'read', node: 'n3', key: 'room' },
      { at: 13000, do: 'send', node: 'n3', key: 'room', value: 'Ben has it.' },
      { at: 17000, do: 'read', node: 'n4', key: 'room' },
      { at: 21000, do: 'heal' },
      { at: 28000, do: 'read', node: 'n4', key: 'room' },
    ],
  },
  choices: [
    { ops: { phase: 'during', at: 'C', kind: 'read' }, are: { lacks: ['Ben has it.'] } },
    {
      all: [
        {
          ops: { phase: 'during', at: 'C', kind: 'read', has: ['Ben has it.'], lacks: ['Who has the key?'] },
          count: 1,
        },
      ],
    },
    {
      ops: { phase: 'during', at: 'C', kind: 'read', has: ['Ben has it.', 'Who has the key?'] },
      count: { min: 1 },
    },
  ],
  expected: 1,
  also: {
    all: [
      { verdict: 'causal', is: 'violated' },
      { ops: { phase: 'after', kind: 'read', has: ['Ben has it.', 'Who has the key?'] }, count: 1 },
    ],
  },
};
