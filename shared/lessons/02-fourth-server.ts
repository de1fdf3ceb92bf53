import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const succeeds = (value: string): Fact => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });
const [blue, green] = [succeeds('blue'), succeeds('green')];
const neither: Fact = { all: [{ not: blue }, { not: green }] };

const splitAndWrite: LessonFacts['script']['steps'] = [
  { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
  { at: 7000, do: 'cut', between: ['A', 'B'] },
  { at: 12000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 12000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
];

export const fourthServer: LessonFacts = {
  id: '02-fourth-server',
  minutes: 7,
  claims: ['D17', 'D8', 'DP1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 4,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
    until: 34000,
    steps: [...splitAndWrite, { at: 23000, do: 'read', node: 'n4', key: 'colour' }],
  },
  runs: {
    three: { nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] }, steps: splitAndWrite, until: 23000 },
    five: {
      nodes: 5,
      groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
      steps: splitAndWrite,
      until: 23000,
    },
  },
  view: { kind: 'quorum', keys: ['colour'] },
  slides: [
    {
      kind: 'scene',
      id: 'three',
      run: 'three',
      from: 7000,
      until: 23000,
      when: { all: [{ not: blue }, green] },
    },
    { kind: 'scene', id: 'four', until: 7000, when: succeeds('red') },
    { kind: 'question', preview: [7000, 12000] },
    { kind: 'scene', id: 'partition', until: 12000 },
    { kind: 'scene', id: 'writes', until: 23000, when: neither },
    { kind: 'scene', id: 'read', until: 34000, when: { ops: { kind: 'read' }, are: { class: 'fail' } } },
    { kind: 'result' },
    { kind: 'scene', id: 'five', run: 'five', from: 7000, until: 23000, when: green },
    {
      kind: 'compare',
      id: 'sizes',
      runs: ['three', 'main', 'five'],
      checks: [{ id: 'writes', when: { any: [blue, green] } }],
      when: {
        all: [
          neither,
          { held: 'colour', distinct: 2, run: 'three' },
          { held: 'colour', distinct: 2, run: 'five' },
        ],
      },
    },
  ],
  choices: [
    { all: [blue, green] },
    { any: [{ all: [blue, { not: green }] }, { all: [{ not: blue }, green] }] },
    neither,
  ],
  expected: 2,
  also: {
    all: [
      { ops: { value: 'green' }, are: { class: 'ok' }, run: 'three' },
      { ops: { value: 'green' }, are: { class: 'ok' }, run: 'five' },
    ],
  },
  apply: { expected: 1 },
};
