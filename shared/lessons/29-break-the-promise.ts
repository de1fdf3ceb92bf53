import type { LessonFacts } from '../teaching/lesson.ts';

export const breakThePromise: LessonFacts = {
  id: '29-break-the-promise',
  minutes: 10,
  claims: ['R6', 'R7', 'DP3', 'DS3', 'C9'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'], alive: ['n2', 'n3', 'n4', 'n5'] },
    load: { from: 10000, until: 100000, every: 400 },
    until: 115000,
    steps: [
      { at: 5000, do: 'lead', node: 'n1' },
      { at: 20000, do: 'crash', node: 'n1' },
      { at: 80000, do: 'restart', node: 'n1' },
    ],
  },
  choices: [
    {
      all: [
        { share: { at: 'alive' }, max: 0.8999 },
        { share: {}, min: 0.9, run: 'cut' },
      ],
    },
    {
      all: [
        { share: { at: 'alive' }, min: 0.9 },
        { share: {}, min: 0.9, run: 'cut' },
      ],
    },
    {
      all: [
        { share: { at: 'alive' }, max: 0.8999 },
        { share: {}, max: 0.8999, run: 'cut' },
      ],
    },
    {
      all: [
        { share: { at: 'alive' }, min: 0.9 },
        { share: {}, max: 0.8999, run: 'cut' },
      ],
    },
  ],
  expected: 3,
  runs: {
    cut: {
      steps: [
        { at: 5000, do: 'lead', node: 'n1' },
        { at: 20000, do: 'cut', between: ['A', 'B'] },
        { at: 80000, do: 'heal' },
      ],
    },
  },
};
