import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const succeeds = (value: string): Fact => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });

export const bothSaidYes: LessonFacts = {
  id: '05-both-said-yes',
  minutes: 7,
  claims: ['A1', 'A2', 'A3', 'T2', 'D9'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 33000,
    steps: [
      { at: 3000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 14000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 16000, do: 'read', node: 'n2', key: 'colour' },
      { at: 16000, do: 'read', node: 'n5', key: 'colour' },
      { at: 27000, do: 'heal' },
      { at: 32000, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  runs: { majority: { system: 'etcd', until: 42000 } },
  view: { kind: 'clocks', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'cluster', until: 3000 },
    { kind: 'scene', id: 'red', until: 6000, when: { held: 'colour', is: 'red' } },
    { kind: 'question', preview: [6000, 10000, 14000] },
    { kind: 'scene', id: 'green', until: 14000, when: succeeds('green') },
    { kind: 'scene', id: 'blue', until: 16000, when: succeeds('blue') },
    {
      kind: 'scene',
      id: 'reads',
      until: 27000,
      when: {
        all: [
          { ops: { kind: 'read', at: 'A' }, are: { got: 'blue' } },
          { ops: { kind: 'read', at: 'B' }, are: { got: 'green', stale: true } },
        ],
      },
    },
    { kind: 'scene', id: 'heal', until: 32000, when: { held: 'colour', is: 'blue' } },
    {
      kind: 'scene',
      id: 'check',
      until: 33000,
      when: { ops: { kind: 'read', at: 'n4' }, last: { got: 'blue' } },
    },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'majority',
      run: 'majority',
      from: 6000,
      until: 27000,
      view: { kind: 'quorum', keys: ['colour'] },
      when: { all: [succeeds('green'), { ops: { at: 'A', class: 'ok' }, count: 0 }] },
    },
    {
      kind: 'compare',
      id: 'trade-off',
      at: 27000,
      runs: ['main', 'majority'],
      view: { kind: 'copies', keys: ['colour'] },
      checks: [
        { id: 'available', when: { ops: { phase: 'during' }, are: { class: 'ok' } } },
        { id: 'consistent', when: { verdict: 'linearizable' } },
      ],
      when: {
        all: [
          { verdict: 'linearizable', is: 'violated' },
          { verdict: 'linearizable', run: 'majority' },
          { ops: { at: 'A', phase: 'during', class: 'ok' }, count: 0, run: 'majority' },
        ],
      },
    },
  ],
  choices: [
    { held: 'colour', is: 'green' },
    { held: 'colour', is: 'red' },
    { held: 'colour', distinct: 2 },
    { held: 'colour', is: 'blue' },
  ],
  expected: 3,
  also: { all: [{ ops: { phase: 'during' }, are: { class: 'ok' } }, { split: true }] },
  apply: { expected: 0 },
};
