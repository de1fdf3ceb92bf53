import type { LessonFacts } from '../teaching/lesson.ts';

export const noCableIsCut: LessonFacts = {
  id: '26-no-cable-is-cut',
  minutes: 9,
  claims: ['D16', 'M6', 'RF5', 'IM3', 'DP3', 'D4', 'R1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 36000,
    steps: [
      { at: 5000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
      { at: 8000, do: 'cause', cause: 'firewall-rule', from: 'B', to: 'A' },
      { at: 20000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 23000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
    ],
  },
  choices: [
    {
      all: [
        { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' }, run: 'main' },
        { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' }, run: 'configuration' },
        { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' }, run: 'congestion' },
        { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' }, run: 'names' },
      ],
    },
    {
      all: [
        { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'main' },
        { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'configuration' },
        { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'congestion' },
        { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'names' },
      ],
    },
    {
      all: [
        { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 },
        { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'configuration' },
        { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' }, run: 'congestion' },
        { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' }, run: 'names' },
      ],
    },
  ],
  expected: 2,
  also: {
    all: [
      { ops: { phase: 'during', at: 'A' }, are: { class: 'info' }, run: 'late' },
      { ops: { kind: 'read' }, last: { got: 'blue' }, run: 'late' },
    ],
  },
  runs: {
    configuration: {
      steps: [
        { at: 5000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
        { at: 8000, do: 'cause', cause: 'misconfiguration', from: 'A' },
        { at: 20000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 23000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      ],
    },
    congestion: {
      steps: [
        { at: 5000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
        { at: 8000, do: 'cause', cause: 'congestion', between: ['A', 'B'] },
        { at: 20000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 23000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      ],
    },
    names: {
      steps: [
        { at: 5000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
        { at: 8000, do: 'cause', cause: 'dns-failure', from: 'A' },
        { at: 20000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 23000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      ],
    },
    late: {
      until: 44000,
      steps: [
        { at: 3000, do: 'lead', node: 'n4' },
        { at: 5000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
        { at: 8000, do: 'link', from: 'A', to: 'B', delay: 4000 },
        { at: 8000, do: 'link', from: 'B', to: 'A', delay: 4000 },
        { at: 20000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 40000, do: 'read', node: 'n4', key: 'colour' },
      ],
    },
  },
};
