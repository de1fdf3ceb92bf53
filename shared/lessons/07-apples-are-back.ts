import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const cartReads = (...got: string[]): Fact => ({ ops: { phase: 'after', kind: 'read' }, last: { got } });

export const applesAreBack: LessonFacts = {
  id: '07-apples-are-back',
  minutes: 9,
  claims: ['A2', 'A5', 'T5', 'R8', 'DP4'],
  script: {
    seed: 1,
    system: 'dynamo',
    knobs: { n: 5 },
    workload: 'cart',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 36000,
    steps: [
      { at: 2000, do: 'add', node: 'n2', key: 'cart', value: 'apples' },
      { at: 4000, do: 'add', node: 'n3', key: 'cart', value: 'bread' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 9000, do: 'remove', node: 'n1', key: 'cart', value: 'apples' },
      { at: 12000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
      { at: 15000, do: 'heal' },
      { at: 29000, do: 'read', node: 'n5', key: 'cart' },
      // Any change merges the siblings. Both have bread, so this one does nothing else.
      { at: 31000, do: 'add', node: 'n5', key: 'cart', value: 'bread' },
      { at: 34000, do: 'read', node: 'n1', key: 'cart' },
    ],
  },
  runs: {
    set: {
      system: 'riak',
      knobs: { allowMult: true, n: 5 },
      until: 170000,
      steps: [
        { at: 2000, do: 'add', node: 'n2', key: 'cart', value: 'apples' },
        { at: 4000, do: 'add', node: 'n3', key: 'cart', value: 'bread' },
        { at: 6000, do: 'cut', between: ['A', 'B'] },
        // Riak needs over a minute to notice a partition and use fallback nodes.
        { at: 86000, do: 'remove', node: 'n1', key: 'cart', value: 'apples' },
        { at: 90000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
        { at: 95000, do: 'heal' },
        { at: 165000, do: 'read', node: 'n1', key: 'cart' },
      ],
    },
  },
  view: { kind: 'siblings', keys: ['cart'] },
  slides: [
    { kind: 'scene', id: 'cluster', until: 2000 },
    { kind: 'scene', id: 'fill', until: 6000, when: { held: 'cart', is: ['apples', 'bread'] } },
    { kind: 'question', preview: [6000, 9000, 12000] },
    { kind: 'scene', id: 'remove', until: 12000, when: { ops: { kind: 'remove' }, are: { got: ['bread'] } } },
    {
      kind: 'scene',
      id: 'cheese',
      until: 15000,
      when: { ops: { value: 'cheese' }, are: { has: ['apples', 'cheese'] } },
    },
    { kind: 'scene', id: 'heal', until: 31000, when: { ops: { kind: 'read' }, last: { values: 2 } } },
    { kind: 'scene', id: 'merge', until: 34000, when: { held: 'cart', is: ['apples', 'bread', 'cheese'] } },
    { kind: 'scene', id: 'check', until: 36000, when: cartReads('apples', 'bread', 'cheese') },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'set',
      run: 'set',
      from: 6000,
      until: 95000,
    },
    {
      kind: 'scene',
      id: 'set-merge',
      run: 'set',
      until: 170000,
      when: cartReads('bread', 'cheese'),
    },
    {
      kind: 'compare',
      id: 'merges',
      runs: ['main', 'set'],
      view: { kind: 'siblings', keys: ['cart'], nodes: ['n1', 'n4'] },
      checks: [
        { id: 'addition', when: { ops: { kind: 'read' }, last: { has: ['cheese'] } } },
        { id: 'removal', when: { ops: { kind: 'read' }, last: { lacks: ['apples'] } } },
      ],
      when: {
        all: [{ mishap: 'resurrected delete' }, { held: 'cart', is: ['bread', 'cheese'], run: 'set' }],
      },
    },
  ],
  choices: [cartReads('bread', 'cheese'), cartReads('apples', 'bread', 'cheese'), cartReads('bread')],
  expected: 1,
  also: {
    all: [
      { mishap: 'resurrected delete' },
      { ops: { phase: 'after', values: 2 } },
      { ops: { kind: 'remove', class: 'ok' }, count: 1 },
      { ops: { phase: 'after', kind: 'read' }, are: { got: ['bread', 'cheese'] }, run: 'set' },
    ],
  },
  apply: { expected: 0 },
};
