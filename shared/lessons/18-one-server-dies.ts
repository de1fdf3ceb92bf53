import type { LessonFacts } from '../teaching/lesson.ts';

export const oneServerDies: LessonFacts = {
  id: '18-one-server-dies',
  minutes: 9,
  claims: ['C6h', 'C6e', 'T1', 'D11', 'DS3'],
  script: {
    seed: 1,
    system: 'hbase',
    nodes: 5,
    groups: { rest: ['n1', 'n2', 'n3', 'n5'] },
    until: 120000,
    steps: [
      { at: 10000, do: 'write', node: 'n1', key: 'apple', value: 1 },
      { at: 11000, do: 'write', node: 'n1', key: 'juice', value: 1 },
      { at: 15000, do: 'crash', node: 'n4' },
      { at: 18000, do: 'write', node: 'n1', key: 'apple', value: 2 },
      { at: 19000, do: 'write', node: 'n1', key: 'juice', value: 2 },
    ],
  },
  choices: [
    {
      all: [
        { ops: { phase: 'during', key: 'apple' }, are: { class: 'ok', took: { max: 5000 } } },
        { ops: { phase: 'during', key: 'juice' }, are: { class: 'ok', took: { min: 20000 } } },
      ],
    },
    { ops: { phase: 'during' }, are: { class: 'ok', took: { max: 5000 } } },
    { ops: { phase: 'during', class: 'ok' }, count: 0 },
    {
      all: [
        { ops: { phase: 'during', key: 'apple' }, are: { class: 'ok', took: { max: 5000 } } },
        { ops: { phase: 'during', key: 'juice', class: 'ok' }, count: 0 },
      ],
    },
  ],
  expected: 0,
  also: { ops: { phase: 'during' }, are: { class: 'ok', took: { max: 2000 } }, run: 'etcd' },
  runs: {
    etcd: {
      system: 'etcd',
      until: 30000,
      steps: [
        { at: 4000, do: 'lead', node: 'n4' },
        { at: 10000, do: 'write', node: 'n1', key: 'apple', value: 1 },
        { at: 15000, do: 'crash', node: 'n4' },
        { at: 19000, do: 'write', node: 'n1', key: 'apple', value: 2 },
        { at: 21000, do: 'write', node: 'n1', key: 'juice', value: 2 },
      ],
    },
  },
};
