import type { LessonFacts } from '../teaching/lesson.ts';

export const acrossTheWorld: LessonFacts = {
  id: '27-across-the-world',
  minutes: 8,
  claims: ['M3', 'RF3', 'T4', 'DP5', 'R4', 'FR', 'C9'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { US: ['n1', 'n2'], EU: ['n3', 'n4'], Asia: ['n5'] },
    distances: 'us-eu-asia',
    until: 18000,
    steps: [
      { at: 8000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 9500, do: 'read', node: 'n5', key: 'colour' },
      { at: 11000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
      { at: 12500, do: 'read', node: 'n1', key: 'colour' },
      { at: 14000, do: 'write', node: 'n5', key: 'colour', value: 'blue' },
      { at: 15500, do: 'read', node: 'n3', key: 'colour' },
    ],
  },
  choices: [
    { divergence: { max: 1000 }, run: 'lww' },
    { divergence: { min: 1001, max: 60000 }, run: 'lww' },
    { divergence: { min: 60001 }, run: 'lww' },
  ],
  expected: 0,
  also: {
    all: [
      { ops: { kind: 'write' }, are: { took: { min: 60 } } },
      { ops: { kind: 'write' }, are: { took: { max: 5 } }, run: 'lww' },
    ],
  },
  runs: { lww: { system: 'last-write-wins' } },
};
