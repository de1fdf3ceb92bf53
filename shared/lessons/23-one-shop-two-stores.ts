import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const carts: View = { kind: 'quorum', keys: ['cart/basket'] };
const stock: View = { kind: 'quorum', keys: ['stock/lamp'] };
const both: View = { kind: 'copies', keys: ['cart/basket', 'stock/lamp'] };

const cartsWork: Fact = { ops: { phase: 'during', kind: 'add' }, are: { class: 'ok' } };
const sales = (count: number, at: string[] = ['A', 'B']): Fact => ({
  ops: { phase: 'during', kind: 'checkout', at, class: 'ok' },
  count,
});
const onlyBSells: Fact = { all: [sales(0, ['A']), sales(1, ['B'])] };
const nothingInA: Fact = { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 };
const oversold: Fact = { mishap: 'oversold stock' };

export const oneShopTwoStores: LessonFacts = {
  id: '23-one-shop-two-stores',
  minutes: 10,
  claims: ['S3', 'R5', 'M4', 'PP2', 'RF2', 'RF4', 'Q2', 'DS1', 'DS2', 'D18', 'R10'],
  script: {
    seed: 1,
    system: 'dynamo',
    stores: { stock: { system: 'etcd' } },
    workload: 'shop',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 50000,
    steps: [
      { at: 4000, do: 'checkout', node: 'n3', key: 'stock/lamp', value: 9 },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 15000, do: 'add', node: 'n1', key: 'cart/basket', value: 'rug' },
      { at: 15000, do: 'add', node: 'n4', key: 'cart/basket', value: 'chair' },
      { at: 20000, do: 'checkout', node: 'n2', key: 'stock/lamp', value: 1 },
      { at: 21000, do: 'checkout', node: 'n5', key: 'stock/lamp', value: 1 },
      { at: 33000, do: 'heal' },
      { at: 48000, do: 'read', node: 'n3', key: 'cart/basket' },
    ],
  },
  runs: { strict: { system: 'etcd', stores: {} }, loose: { stores: {} } },
  view: both,
  slides: [
    { kind: 'scene', id: 'stock', until: 7000, view: stock, when: { held: 'stock/lamp', is: 1 } },
    { kind: 'scene', id: 'carts', until: 8000, view: carts },
    { kind: 'question', preview: [8000, 15000, 20000, 21000] },
    { kind: 'scene', id: 'partition', until: 15000 },
    { kind: 'scene', id: 'add', until: 20000, view: carts, when: cartsWork },
    { kind: 'scene', id: 'buy', until: 33000, view: stock, when: onlyBSells },
    {
      kind: 'scene',
      id: 'heal',
      until: 50000,
      when: { all: [{ not: oversold }, { ops: { kind: 'read' }, last: { values: 2 } }] },
    },
    { kind: 'result', at: 33000 },
    {
      kind: 'scene',
      id: 'strict',
      run: 'strict',
      from: 8000,
      until: 33000,
      focus: ['n1', 'n2'],
      when: nothingInA,
    },
    {
      kind: 'scene',
      id: 'loose',
      run: 'loose',
      from: 20000,
      until: 33000,
      view: { kind: 'copies', keys: ['stock/lamp'], nodes: ['n2', 'n5'] },
      focus: ['n2', 'n5'],
      when: sales(2),
    },
    {
      kind: 'compare',
      id: 'compare',
      at: 33000,
      runs: ['strict', 'loose', 'main'],
      view: { ...both, nodes: ['n1', 'n2'] },
      checks: [
        { id: 'carts', when: cartsWork },
        { id: 'stock', when: { not: oversold } },
      ],
      when: { all: [cartsWork, { not: oversold }, { mishap: 'oversold stock', run: 'loose' }] },
    },
  ],
  choices: [
    { all: [cartsWork, sales(2)] },
    nothingInA,
    { all: [cartsWork, sales(0)] },
    { all: [cartsWork, onlyBSells] },
  ],
  expected: 3,
  apply: { expected: 0 },
};
