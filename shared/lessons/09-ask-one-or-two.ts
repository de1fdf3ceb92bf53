import type { LessonFacts } from '../teaching/lesson.ts';

export const askOneOrTwo: LessonFacts = {
  id: '09-ask-one-or-two',
  minutes: 8,
  claims: ['QF', 'C4', 'D2', 'DP2'],
  script: {
    seed: 1,
    system: 'cassandra',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 55000,
    steps: [
      { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red', options: { consistency: 'QUORUM' } },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      {
        at: 12000,
        do: 'write',
        node: 'n2',
        key: 'colour',
        value: 'green',
        options: { consistency: 'QUORUM' },
      },
      { at: 16000, do: 'read', node: 'n1', key: 'colour', options: { consistency: 'ONE' } },
      { at: 19000, do: 'read', node: 'n1', key: 'colour', options: { consistency: 'QUORUM' } },
      { at: 30000, do: 'heal' },
      { at: 50000, do: 'read', node: 'n1', key: 'colour', options: { consistency: 'QUORUM' } },
    ],
  },
  choices: [
    { all: [{ ops: { phase: 'during', at: 'A' }, are: { got: 'green' } }] },
    {
      all: [
        { ops: { phase: 'during', at: 'A', got: 'red' }, count: 1 },
        { ops: { phase: 'during', at: 'A', got: 'green' }, count: 1 },
      ],
    },
    { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 },
    {
      all: [
        { ops: { phase: 'during', at: 'A', got: 'red' }, count: 1 },
        { ops: { phase: 'during', at: 'A', class: 'fail' }, count: 1 },
      ],
    },
  ],
  expected: 3,
};
