import type { LessonFacts } from '../teaching/lesson.ts';

export const everythingIsUp: LessonFacts = {
  id: '03-everything-is-up',
  minutes: 9,
  claims: ['D3', 'D11', 'D12', 'T6', 'M8', 'A7', 'DS3'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { replicationFactor: 5, consistency: 'QUORUM' },
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 75000,
    steps: [
      { at: 4000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 50000, do: 'read', node: 'n1', key: 'colour' },
      { at: 52000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 54000, do: 'read', node: 'n2', key: 'colour' },
      { at: 56000, do: 'write', node: 'n1', key: 'colour', value: 'teal' },
      { at: 58000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 60000, do: 'read', node: 'n5', key: 'colour' },
      { at: 66000, do: 'heal' },
    ],
  },
  choices: [
    { greater: [{ run: 'dead', share: { phase: 'during', at: 'A' } }, { share: { phase: 'during' } }] },
    { greater: [{ share: { phase: 'during' } }, { run: 'dead', share: { phase: 'during', at: 'A' } }] },
    {
      not: {
        any: [
          { greater: [{ share: { phase: 'during' } }, { run: 'dead', share: { phase: 'during', at: 'A' } }] },
          { greater: [{ run: 'dead', share: { phase: 'during', at: 'A' } }, { share: { phase: 'during' } }] },
        ],
      },
    },
  ],
  expected: 0,
  also: { all: [{ ops: { phase: 'during', at: 'A' }, are: { class: 'fail', took: { max: 50 } } }] },
  runs: {
    dead: {
      system: 'last-write-wins',
      until: 20000,
      steps: [
        { at: 4000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
        { at: 6000, do: 'crash', node: 'n3' },
        { at: 6000, do: 'crash', node: 'n4' },
        { at: 6000, do: 'crash', node: 'n5' },
        { at: 10000, do: 'read', node: 'n1', key: 'colour' },
        { at: 12000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
        { at: 14000, do: 'read', node: 'n2', key: 'colour' },
        { at: 16000, do: 'write', node: 'n1', key: 'colour', value: 'teal' },
      ],
      knobs: {},
    },
  },
};
