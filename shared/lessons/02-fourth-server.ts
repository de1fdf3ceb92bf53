import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

type Steps = LessonDefinition['script']['steps'];

const succeeds = (value: string): RunPredicate => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });
const timesOut = (value: string): RunPredicate => ({
  ops: { kind: 'write', value },
  are: { class: 'info', took: { max: 11000 } },
});
const [blue, orange] = [succeeds('blue'), succeeds('orange')];
const neither: RunPredicate = { all: [{ not: blue }, { not: orange }] };
const copies: View = { kind: 'copies', keys: ['colour'] };

const counted: View = { kind: 'quorum', keys: ['colour'], messages: { hide: ['all'] } };

const start: Steps = [
  { at: 4000, do: 'lead', node: 'n1' },
  { at: 6000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
];
const splitAndWrite: Steps = [
  ...start,
  { at: 8000, do: 'cut', between: ['A', 'B'] },
  // Before n1 notices the partition, so that it still tries to collect a quorum.
  { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 20000, do: 'write', node: 'n3', key: 'colour', value: 'orange' },
];

export const fourthServer: LessonDefinition = {
  claims: ['D15', 'D17', 'D8', 'DP1', 'C3'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 4,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
    until: 42000,
    steps: [...splitAndWrite, { at: 31000, do: 'read', node: 'n4', key: 'colour' }],
  },
  runs: {
    three: { nodes: 3, groups: { A: ['n1', 'n2'], B: ['n3'] }, steps: splitAndWrite, until: 22000 },
    five: {
      nodes: 5,
      groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
      steps: splitAndWrite,
      until: 22000,
    },
    six: {
      nodes: 6,
      groups: {},
      until: 9000,
      steps: [
        ...start,
        { at: 8000, do: 'crash', node: 'n4' },
        { at: 8000, do: 'crash', node: 'n5' },
        { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      ],
    },
    healed: {
      until: 52000,
      steps: [
        ...splitAndWrite,
        { at: 31000, do: 'heal' },
        { at: 50000, do: 'read', node: 'n4', key: 'colour' },
      ],
    },
  },
  view: { kind: 'quorum', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'three', run: 'three', from: 8000, until: 8700, when: blue },
    { kind: 'scene', id: 'four', from: 6000, until: 8000, when: succeeds('grey') },
    { kind: 'question', preview: [8000, 8200, 20000], view: copies },
    { kind: 'scene', id: 'blue', until: 8700, when: { not: blue } },
    {
      kind: 'scene',
      id: 'election',
      until: 20000,
      focus: [],
      view: counted,
      when: timesOut('blue'),
    },
    {
      kind: 'scene',
      id: 'read',
      until: 42000,
      view: counted,
      when: { all: [timesOut('orange'), { ops: { kind: 'read' }, are: { class: 'fail' } }] },
    },
    {
      kind: 'result',
      picture: { from: 8000, until: 31000, view: counted, focus: [] },
    },
    {
      kind: 'recap',
      id: 'unknown',
      run: 'healed',
      from: 8000,
      view: { kind: 'timeline', nodes: ['n1', 'n4'], from: 8000 },
      when: { all: [timesOut('blue'), { ops: { kind: 'read' }, are: { got: 'blue' } }] },
    },
    { kind: 'term', id: 'tolerance', picture: { run: 'five', from: 20000, view: counted } },
    {
      kind: 'compare',
      id: 'sizes',
      runs: ['three', 'main', 'five'],
      tableOnly: true,
      checks: [{ id: 'writes', when: { any: [blue, orange] } }],
      when: {
        all: [
          neither,
          { ops: { value: 'blue' }, are: { class: 'ok' }, run: 'three' },
          { ops: { value: 'orange' }, are: { class: 'ok' }, run: 'five' },
        ],
      },
    },
  ],
  choices: [
    { all: [blue, orange] },
    { any: [{ all: [blue, { not: orange }] }, { all: [{ not: blue }, orange] }] },
    neither,
  ],
  expected: 2,
  apply: {
    expected: 1,
    about: { run: 'six', at: 8000 },
    preview: [],
    view: copies,
    answer: { id: 'two-crashes', run: 'six', from: 8000, when: blue },
  },
};
