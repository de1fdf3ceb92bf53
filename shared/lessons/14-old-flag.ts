import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const cutOffRead = { phase: 'during', at: 'n1', kind: 'read' } as const;
const staleRead: Fact = { ops: cutOffRead, are: { got: 'on', stale: true } };
const syncedReadFails: Fact = { ops: { phase: 'during', at: 'n2', kind: 'read' }, are: { class: 'fail' } };

export const oldFlag: LessonFacts = {
  id: '14-old-flag',
  minutes: 8,
  claims: ['C6z', 'D13', 'T3', 'C8', 'IM2'],
  script: {
    seed: 1,
    system: 'zookeeper',
    workload: 'configuration',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 26000,
    steps: [
      { at: 6000, do: 'write', node: 'n3', key: 'feature', value: 'on' },
      { at: 8000, do: 'read', node: 'n1', key: 'feature' },
      { at: 8000, do: 'read', node: 'n2', key: 'feature' },
      { at: 11000, do: 'cut', between: ['A', 'B'] },
      { at: 12000, do: 'write', node: 'n4', key: 'feature', value: 'off' },
      { at: 13000, do: 'read', node: 'n5', key: 'feature' },
      { at: 14000, do: 'read', node: 'n1', key: 'feature' },
      { at: 15000, do: 'read', node: 'n2', key: 'feature', options: { sync: true } },
    ],
  },
  view: { kind: 'copies', keys: ['feature'] },
  slides: [
    { kind: 'scene', id: 'on', until: 8000, view: { kind: 'quorum', keys: ['feature'] } },
    { kind: 'scene', id: 'local', until: 10000, when: { ops: { kind: 'read' }, are: { got: 'on' } } },
    { kind: 'scene', id: 'timeout', until: 11000 },
    { kind: 'question', preview: [11000, 12000, 14000] },
    {
      kind: 'scene',
      id: 'off',
      until: 13000,
      view: { kind: 'quorum', keys: ['feature'] },
      when: { ops: { value: 'off' }, are: { class: 'ok' } },
    },
    {
      kind: 'scene',
      id: 'current',
      until: 14000,
      when: { ops: { at: 'n5', kind: 'read' }, are: { got: 'off' } },
    },
    { kind: 'scene', id: 'stale', until: 15000, when: staleRead },
    { kind: 'scene', id: 'sync', until: 26000, when: syncedReadFails },
    { kind: 'result', at: 15000 },
  ],
  choices: [
    { ops: cutOffRead, are: { got: 'on' } },
    { ops: cutOffRead, are: { class: 'fail' } },
    { ops: cutOffRead, are: { got: 'off' } },
  ],
  expected: 0,
  also: { all: [staleRead, syncedReadFails, { verdict: 'linearizable', is: 'violated' }] },
  apply: { expected: 1 },
};
