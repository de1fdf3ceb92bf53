import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const update = (key: string, took: { min?: number; max?: number }): Fact => ({
  ops: { phase: 'during', kind: 'write', key },
  are: { class: 'ok', took },
});
const timed: View = { kind: 'latency', keys: ['apple', 'juice'] };
const detecting: View = { ...timed, silence: { from: 15000, limit: 40000 } };
const AT_ONCE = { max: 5000 };
const neverWritten = (key: string): Fact => ({
  ops: { phase: 'during', kind: 'write', key, class: 'ok' },
  count: 0,
});

export const oneServerDies: LessonFacts = {
  id: '18-one-server-dies',
  minutes: 9,
  claims: ['C6h', 'C6e', 'T1', 'D11', 'DS3'],
  script: {
    seed: 1,
    system: 'hbase',
    nodes: 5,
    until: 90000,
    steps: [
      { at: 10000, do: 'write', node: 'n2', key: 'apple', value: 1 },
      { at: 10000, do: 'write', node: 'n4', key: 'juice', value: 1 },
      { at: 15000, do: 'crash', node: 'n4' },
      { at: 18000, do: 'write', node: 'n1', key: 'apple', value: 2 },
      { at: 18000, do: 'write', node: 'n3', key: 'juice', value: 2 },
      { at: 88000, do: 'read', node: 'n5', key: 'juice' },
    ],
  },
  runs: {
    etcd: {
      system: 'etcd',
      until: 30000,
      steps: [
        { at: 4000, do: 'lead', node: 'n4' },
        { at: 10000, do: 'write', node: 'n2', key: 'apple', value: 1 },
        { at: 10000, do: 'write', node: 'n4', key: 'juice', value: 1 },
        { at: 15000, do: 'crash', node: 'n4' },
        { at: 18000, do: 'write', node: 'n1', key: 'apple', value: 2 },
        { at: 18000, do: 'write', node: 'n3', key: 'juice', value: 2 },
      ],
    },
  },
  view: { kind: 'copies', keys: ['apple', 'juice'] },
  slides: [
    {
      kind: 'scene',
      id: 'rows',
      until: 14000,
      focus: ['n1', 'n4'],
      when: { ops: { kind: 'write' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'rules', until: 15000, focus: ['n4'] },
    { kind: 'question', preview: [15000, 18000] },
    { kind: 'scene', id: 'crash', until: 18000, view: detecting },
    {
      kind: 'scene',
      id: 'writes',
      until: 24000,
      view: detecting,
      when: { all: [update('apple', AT_ONCE), neverWritten('juice')] },
    },
    {
      kind: 'scene',
      id: 'failover',
      until: 88000,
      view: detecting,
      focus: ['n5'],
      when: update('juice', { min: 20000 }),
    },
    { kind: 'scene', id: 'read', until: 90000, when: { ops: { kind: 'read' }, last: { got: 2 } } },
    { kind: 'result', view: { ...timed, nodes: ['n1', 'n3', 'n4', 'n5'] } },
    {
      kind: 'scene',
      id: 'etcd',
      run: 'etcd',
      from: 15000,
      until: 24000,
      view: timed,
      when: { all: [update('apple', AT_ONCE), update('juice', AT_ONCE)] },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'etcd'],
      view: { kind: 'latency', keys: ['juice'], nodes: ['n3', 'n4', 'n5'] },
      checks: [
        { id: 'apple', when: update('apple', AT_ONCE) },
        { id: 'juice', when: update('juice', AT_ONCE) },
      ],
      when: {
        all: [
          update('juice', { min: 20000 }),
          { ops: { phase: 'during' }, are: { took: { max: 2000 } }, run: 'etcd' },
        ],
      },
    },
  ],
  choices: [
    { all: [update('apple', AT_ONCE), update('juice', { min: 20000 })] },
    { all: [update('apple', AT_ONCE), update('juice', AT_ONCE)] },
    { all: [update('apple', { min: 20000 }), update('juice', { min: 20000 })] },
    { all: [update('apple', AT_ONCE), neverWritten('juice')] },
  ],
  expected: 0,
  apply: { expected: 1 },
};
