import type { LessonFacts } from '../teaching/lesson.ts';

export const bHearsBoth: LessonFacts = {
  id: '25-b-hears-both',
  minutes: 8,
  claims: ['D15', 'T1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2'], C: ['n3'] },
    until: 32000,
    steps: [
      { at: 3000, do: 'lead', node: 'n1' },
      { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 9000, do: 'cut', between: ['A', 'C'] },
      { at: 16000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 18000, do: 'write', node: 'n2', key: 'colour', value: 'teal' },
      { at: 20000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
    ],
  },
  choices: [
    {
      all: [
        { ops: { phase: 'during', at: ['A', 'B'] }, are: { class: 'ok' } },
        { ops: { phase: 'during', at: 'C', class: 'ok' }, count: 0 },
      ],
    },
    { ops: { phase: 'during' }, are: { class: 'ok' } },
    {
      all: [
        { ops: { phase: 'during', at: 'B' }, are: { class: 'ok' } },
        { ops: { phase: 'during', at: ['A', 'C'], class: 'ok' }, count: 0 },
      ],
    },
    { ops: { phase: 'during', class: 'ok' }, count: 0 },
  ],
  expected: 0,
  also: { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'hub' },
  runs: {
    hub: {
      steps: [
        { at: 3000, do: 'lead', node: 'n2' },
        { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
        { at: 9000, do: 'cut', between: ['A', 'C'] },
        { at: 16000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 18000, do: 'write', node: 'n2', key: 'colour', value: 'teal' },
        { at: 20000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
      ],
    },
  },
};
