import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const NOISE = ['read', 'value', 'nothing', 'ok', 'repair', 'vote?', 'vote', 'leader', 'heartbeat'];
const available = (key: string, ...hide: string[]): View => ({
  kind: 'copies',
  keys: [key],
  messages: { hide: [...NOISE, ...hide] },
});
const requests: View = { kind: 'timeline', from: 8000, nodes: ['n1', 'n2', 'n4', 'n5'] };
const lamps: View = { kind: 'copies', keys: ['stock/lamp'] };
const stock: View = { ...lamps, kind: 'quorum', messages: { hide: ['latest?', 'leader?', 'commit', 'ok'] } };
/** The shop workload knows the opening stock of its own keys only, so its chairs stand for tickets. */
const tickets: View = { kind: 'copies', keys: ['stock/chair', 'cart/reviews', 'cart/wishes'] };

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
  claims: ['S3', 'R5', 'M4', 'PP2', 'RF2', 'RF4', 'Q2', 'DS1', 'DS2', 'D18', 'R10'],
  script: {
    seed: 1,
    system: 'dynamo',
    stores: { stock: { system: 'etcd' } },
    workload: 'shop',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 52000,
    steps: [
      { at: 4000, do: 'checkout', node: 'n3', key: 'stock/lamp', value: 9 },
      { at: 7000, do: 'add', node: 'n3', key: 'cart/other', value: 'mug' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 15000, do: 'add', node: 'n1', key: 'cart/basket', value: 'rug' },
      { at: 17000, do: 'add', node: 'n4', key: 'cart/basket', value: 'chair' },
      { at: 20000, do: 'checkout', node: 'n2', key: 'stock/lamp', value: 1 },
      { at: 32000, do: 'checkout', node: 'n5', key: 'stock/lamp', value: 1 },
      { at: 35000, do: 'heal' },
      { at: 50000, do: 'read', node: 'n3', key: 'cart/basket' },
    ],
  },
  runs: {
    strict: { system: 'etcd', stores: {} },
    loose: { stores: {} },
    tickets: {
      system: 'vector-clock',
      stores: {},
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 6000,
      steps: [
        { at: 1000, do: 'checkout', node: 'n1', key: 'stock/chair', value: 9 },
        { at: 1500, do: 'post', node: 'n1', key: 'cart/reviews', value: 'Great!' },
        { at: 2000, do: 'add', node: 'n2', key: 'cart/wishes', value: 'opera' },
        { at: 3000, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'checkout', node: 'n1', key: 'stock/chair', value: 1 },
        { at: 4000, do: 'checkout', node: 'n2', key: 'stock/chair', value: 1 },
      ],
    },
  },
  view: lamps,
  slides: [
    { kind: 'scene', id: 'stock', until: 7000, from: 4000, view: stock, when: { held: 'stock/lamp', is: 1 } },
    { kind: 'scene', id: 'carts', until: 8000, view: available('cart/other') },
    { kind: 'question', preview: [8000, 15000, 17000, 20000, 32000], view: requests },
    {
      kind: 'scene',
      id: 'add-in-a',
      until: 17000,
      view: available('cart/basket', 'hint', 'handoff'),
      when: cartsWork,
    },
    {
      kind: 'scene',
      id: 'add-in-b',
      until: 20000,
      view: available('cart/basket', 'write', 'handoff'),
      when: cartsWork,
    },
    { kind: 'scene', id: 'buy-in-a', until: 32000, view: stock, when: sales(0) },
    { kind: 'scene', id: 'buy-in-b', until: 35000, view: stock, when: onlyBSells },
    {
      kind: 'scene',
      id: 'heal',
      until: 52000,
      view: available('cart/basket'),
      when: { ops: { kind: 'read' }, last: { values: 2 } },
    },
    { kind: 'result', votesOnly: true, at: 35000 },
    {
      kind: 'fork',
      id: 'one-store',
      branches: ['consistent', 'available'],
      about: { run: 'strict', at: 8000 },
      preview: [8000],
      view: lamps,
    },
    {
      kind: 'scene',
      id: 'strict',
      branch: 'consistent',
      run: 'strict',
      from: 15000,
      until: 20000,
      view: { ...stock, keys: ['cart/basket'] },
      when: nothingInA,
    },
    {
      kind: 'scene',
      id: 'loose',
      branch: 'available',
      run: 'loose',
      from: 20000,
      until: 35000,
      view: available('stock/lamp', 'handoff'),
      when: sales(2),
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['strict', 'loose', 'main'],
      tableOnly: true,
      checks: [
        { id: 'carts', when: cartsWork },
        { id: 'sale', when: sales(1, ['A']) },
        { id: 'stock', when: { not: oversold } },
      ],
      when: { all: [cartsWork, onlyBSells, { not: oversold }, { mishap: 'oversold stock', run: 'loose' }] },
    },
    { kind: 'term', id: 'per-operation' },
  ],
  choices: [
    { all: [cartsWork, sales(2)] },
    nothingInA,
    { all: [cartsWork, sales(0)] },
    { all: [cartsWork, onlyBSells] },
  ],
  expected: 3,
  apply: {
    expected: 0,
    about: { run: 'tickets', at: 3000 },
    preview: [3000],
    view: tickets,
    recap: {
      id: 'sold-twice',
      run: 'tickets',
      from: 3000,
      view: { ...tickets, keys: ['stock/chair'] },
      when: oversold,
    },
  },
  summary: { from: 15000, until: 35000, view: requests },
};
