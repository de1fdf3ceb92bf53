import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const added = (value: string): Fact => ({ ops: { kind: 'add', value }, are: { class: 'ok' } });
const cartReads = (...got: string[]): Fact => ({ ops: { phase: 'after', kind: 'read' }, are: { got } });

export const twoShoppers: LessonFacts = {
  id: '06-two-shoppers',
  minutes: 7,
  claims: ['Q3', 'A8', 'DP4', 'R8', 'DS4'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    workload: 'cart',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 21000,
    steps: [
      { at: 3000, do: 'add', node: 'n3', key: 'cart', value: 'apples' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 8000, do: 'add', node: 'n1', key: 'cart', value: 'bread' },
      { at: 12000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
      { at: 15000, do: 'heal' },
      { at: 20000, do: 'read', node: 'n2', key: 'cart' },
      { at: 20000, do: 'read', node: 'n5', key: 'cart' },
    ],
  },
  runs: { merged: { system: 'outbox' } },
  view: { kind: 'clocks', keys: ['cart'] },
  slides: [
    { kind: 'scene', id: 'cluster', until: 3000 },
    { kind: 'scene', id: 'apples', until: 6000 },
    { kind: 'question', preview: [6000, 8000, 12000] },
    { kind: 'scene', id: 'bread', until: 12000, when: added('bread') },
    {
      kind: 'scene',
      id: 'cheese',
      until: 15000,
      when: { all: [added('cheese'), { held: 'cart', distinct: 2 }] },
    },
    { kind: 'scene', id: 'heal', until: 20000, when: { held: 'cart', is: ['apples', 'cheese'] } },
    { kind: 'scene', id: 'checkout', until: 21000, when: cartReads('apples', 'cheese') },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'merged',
      run: 'merged',
      from: 6000,
      until: 21000,
      view: { kind: 'copies', keys: ['cart'] },
      when: cartReads('apples', 'bread', 'cheese'),
    },
    {
      kind: 'compare',
      id: 'rules',
      runs: ['main', 'merged'],
      view: { kind: 'copies', keys: ['cart'] },
      checks: [
        { id: 'available', when: { ops: { kind: 'add' }, are: { class: 'ok' } } },
        { id: 'complete', when: cartReads('apples', 'bread', 'cheese') },
      ],
      when: {
        all: [
          { held: 'cart', is: ['apples', 'cheese'] },
          { ops: { kind: 'read' }, are: { has: ['bread', 'cheese'] }, run: 'merged' },
        ],
      },
    },
  ],
  choices: [
    cartReads('apples', 'cheese'),
    cartReads('apples', 'bread', 'cheese'),
    cartReads('cheese'),
    cartReads('apples', 'bread'),
  ],
  expected: 0,
  also: { ops: { kind: 'add', value: 'bread', class: 'ok', lost: true }, count: 1 },
  apply: { expected: 2 },
};
