import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

const added = (value: string): RunPredicate => ({ ops: { kind: 'add', value }, are: { class: 'ok' } });
const cartReads = (...got: string[]): RunPredicate => ({
  ops: { phase: 'after', kind: 'read' },
  are: { got },
});
// Nobody waits for the acknowledgements.
const carts: View = { kind: 'copies', keys: ['cart'], messages: { hide: ['ok'] } };
const contact: View = { ...carts, keys: ['contact'] };
/** One node of each side leaves room for the carts that cross. */
const pair: Partial<View> = { nodes: ['n1', 'n4'], places: { n1: [30, 45], n4: [70, 45] } };
const shoppers = sequence(['n1', 'n4'], ['ok']);

export const twoShoppers: LessonDefinition = {
  claims: ['Q3', 'A8', 'DP4', 'R8', 'DS4'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    workload: 'cart',
    nodes: 4,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
    until: 21000,
    steps: [
      { at: 3000, do: 'add', node: 'n3', key: 'cart', value: 'apples' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 8000, do: 'add', node: 'n1', key: 'cart', value: 'bread' },
      { at: 12000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
      // Just before the nodes retry, so that each value crosses once.
      { at: 14990, do: 'heal' },
      { at: 20000, do: 'read', node: 'n2', key: 'cart' },
      { at: 20000, do: 'read', node: 'n3', key: 'cart' },
    ],
  },
  runs: {
    merged: { system: 'outbox' },
    contact: {
      workload: 'key-value',
      nodes: 2,
      groups: { you: ['n1'], colleague: ['n2'] },
      until: 7400,
      steps: [
        { at: 1000, do: 'write', node: 'n1', key: 'contact', value: '555-11, Elm St' },
        { at: 2000, do: 'cut', between: ['you', 'colleague'] },
        { at: 3000, do: 'write', node: 'n1', key: 'contact', value: '555-99, Elm St' },
        { at: 5000, do: 'write', node: 'n2', key: 'contact', value: '555-11, Oak St' },
        // Just before the nodes retry, so that each value crosses once.
        { at: 6990, do: 'heal' },
      ],
    },
  },
  view: { ...carts, kind: 'clocks' },
  slides: [
    { kind: 'scene', id: 'apples', until: 6000, when: { held: 'cart', is: ['apples'] } },
    { kind: 'question', preview: [6000, 8000, 12000], view: carts },
    { kind: 'scene', id: 'bread', until: 12000, when: added('bread') },
    {
      kind: 'scene',
      id: 'cheese',
      until: 14990,
      when: { all: [added('cheese'), { held: 'cart', distinct: 2 }] },
    },
    {
      kind: 'scene',
      id: 'heal',
      until: 15400,
      view: { ...carts, ...pair, kind: 'clocks' },
      when: { held: 'cart', is: ['apples', 'cheese'] },
    },
    {
      kind: 'scene',
      id: 'checkout',
      from: 20000,
      until: 21000,
      view: carts,
      when: cartReads('apples', 'cheese'),
    },
    { kind: 'result', picture: { until: 15400, view: shoppers } },
    {
      kind: 'scene',
      id: 'merged',
      run: 'merged',
      from: 6000,
      until: 21000,
      view: shoppers,
      when: cartReads('apples', 'bread', 'cheese'),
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
  apply: {
    expected: 2,
    about: { run: 'contact', at: 2000 },
    preview: [2000, 3000, 5000],
    view: contact,
    answer: {
      id: 'sync',
      run: 'contact',
      from: 2000,
      view: sequence(['n1', 'n2'], ['ok']),
      when: { held: 'contact', is: '555-11, Oak St' },
    },
  },
};
