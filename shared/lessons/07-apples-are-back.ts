import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

const cartReads = (...got: string[]): RunPredicate => ({
  ops: { phase: 'after', kind: 'read' },
  last: { got },
});
const carts = (...hide: string[]): View => ({ kind: 'copies', keys: ['cart'], messages: { hide } });
const everything: RunPredicate = { held: 'cart', is: ['apples', 'bread', 'cheese'] };

const conflict: LessonDefinition['script']['steps'] = [
  { at: 2000, do: 'add', node: 'n2', key: 'cart', value: 'apples' },
  { at: 4000, do: 'add', node: 'n3', key: 'cart', value: 'bread' },
  { at: 6000, do: 'cut', between: ['A', 'B'] },
  { at: 9000, do: 'remove', node: 'n1', key: 'cart', value: 'apples' },
  { at: 12000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
  // Just before the nodes retry, so that each value crosses once.
  { at: 14990, do: 'heal' },
];

export const applesAreBack: LessonDefinition = {
  claims: ['A2', 'A5', 'T5', 'R8', 'DP4'],
  script: {
    seed: 1,
    system: 'dynamo',
    knobs: { n: 4 },
    workload: 'cart',
    nodes: 4,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
    until: 36000,
    steps: [
      ...conflict,
      { at: 29000, do: 'read', node: 'n3', key: 'cart' },
      // Any change merges the siblings. Both have bread, so this one does nothing else.
      { at: 31000, do: 'add', node: 'n3', key: 'cart', value: 'bread' },
      { at: 34000, do: 'read', node: 'n1', key: 'cart' },
    ],
  },
  runs: {
    set: {
      system: 'riak',
      knobs: { allowMult: true, n: 4 },
      until: 170000,
      steps: [
        { at: 2000, do: 'add', node: 'n2', key: 'cart', value: 'apples' },
        { at: 4000, do: 'add', node: 'n3', key: 'cart', value: 'bread' },
        { at: 6000, do: 'cut', between: ['A', 'B'] },
        // Riak needs over a minute to notice a partition and use fallback nodes.
        { at: 86000, do: 'remove', node: 'n2', key: 'cart', value: 'apples' },
        { at: 90000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
        { at: 95000, do: 'heal' },
        { at: 165000, do: 'read', node: 'n1', key: 'cart' },
      ],
    },
    removals: {
      system: 'vector-clock',
      knobs: {},
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 14000,
      steps: [
        { at: 1000, do: 'add', node: 'n1', key: 'cart', value: 'apples' },
        { at: 2000, do: 'add', node: 'n1', key: 'cart', value: 'bread' },
        { at: 3000, do: 'add', node: 'n1', key: 'cart', value: 'cheese' },
        { at: 4000, do: 'cut', between: ['A', 'B'] },
        { at: 5000, do: 'remove', node: 'n1', key: 'cart', value: 'apples' },
        { at: 5000, do: 'remove', node: 'n2', key: 'cart', value: 'bread' },
        { at: 7000, do: 'heal' },
        { at: 12000, do: 'add', node: 'n1', key: 'cart', value: 'cheese' },
      ],
    },
  },
  // Each change first reads the cart. The new cart is what matters.
  view: carts('read', 'value', 'nothing', 'ok'),
  slides: [
    { kind: 'scene', id: 'apples', from: 4000, until: 6000, when: { held: 'cart', is: ['apples', 'bread'] } },
    { kind: 'question', preview: [6000, 9000, 12000] },
    { kind: 'scene', id: 'remove', until: 12000, when: { ops: { kind: 'remove' }, are: { got: ['bread'] } } },
    {
      kind: 'scene',
      id: 'cheese',
      until: 14990,
      when: { ops: { value: 'cheese' }, are: { has: ['apples', 'cheese'] } },
    },
    {
      kind: 'scene',
      id: 'siblings',
      from: 29000,
      until: 31000,
      view: { ...carts('all'), nodes: ['n1', 'n3'], places: { n3: [25, 50] } },
      when: { ops: { kind: 'read' }, last: { values: 2 } },
    },
    { kind: 'scene', id: 'merge', until: 34000, when: everything },
    { kind: 'scene', id: 'check', until: 36000, when: cartReads('apples', 'bread', 'cheese') },
    { kind: 'result', picture: { view: { kind: 'timeline', nodes: ['n1', 'n4'], from: 6000 } } },
    {
      kind: 'scene',
      id: 'set',
      run: 'set',
      from: 86000,
      view: sequence(['n2', 'n4'], ['read', 'value', 'nothing', 'ok', 'write', 'hint', 'handoff']),
      until: 165000,
      when: { held: 'cart', is: ['bread', 'cheese'] },
    },
    {
      kind: 'compare',
      id: 'merges',
      runs: ['main', 'set'],
      tableOnly: true,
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
  apply: {
    expected: 0,
    about: { run: 'removals', at: 4000 },
    preview: [4000, 5000],
    answer: {
      id: 'both-back',
      run: 'removals',
      from: 12000,
      view: { ...carts('all'), places: { n1: [72, 50] } },
      when: everything,
    },
  },
};
