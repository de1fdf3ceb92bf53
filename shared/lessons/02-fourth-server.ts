import type { LessonFacts } from '../teaching/lesson.ts';

export const fourthServer: LessonFacts = {
  id: '02-fourth-server',
  minutes: 7,
  claims: ['D17', 'D8', 'DP1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 4,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
    until: 42000,
    steps: [
      { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 9000, do: 'cut', between: ['A', 'B'] },
      { at: 18000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 19000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
      { at: 32000, do: 'heal' },
      { at: 38000, do: 'read', node: 'n3', key: 'colour' },
    ],
  },
  choices: [
    {
      all: [
        { ops: { phase: 'during', kind: 'write', at: 'A' }, are: { class: 'ok' } },
        { ops: { phase: 'during', kind: 'write', at: 'B' }, are: { class: 'ok' } },
      ],
    },
    {
      any: [
        {
          all: [
            { ops: { phase: 'during', kind: 'write', at: 'A' }, are: { class: 'ok' } },
            { ops: { phase: 'during', kind: 'write', at: 'B', class: 'ok' }, count: 0 },
          ],
        },
        {
          all: [
            { ops: { phase: 'during', kind: 'write', at: 'A', class: 'ok' }, count: 0 },
            { ops: { phase: 'during', kind: 'write', at: 'B' }, are: { class: 'ok' } },
          ],
        },
      ],
    },
    { ops: { phase: 'during', kind: 'write', class: 'ok' }, count: 0 },
  ],
  expected: 2,
  also: { ops: { phase: 'during', kind: 'write', at: 'B' }, are: { class: 'ok' }, run: 'three' },
  runs: { three: { nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] } } },
};
