import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const [CART, LAMPS] = ['cart/basket', 'stock/lamp'];
/** The shop workload knows the opening stock of its own keys only, so its chairs stand for tickets. */
const TICKETS = 'stock/chair';

// Earlier lessons have shown how these stores talk. This one is about who is served.
const messages = { hide: ['all'] };
const copies = (...keys: string[]): View => ({ kind: 'copies', keys, messages });
const stock: View = { ...copies(LAMPS), kind: 'quorum' };
const requests: View = { kind: 'timeline', from: 8000, nodes: ['n1', 'n3'] };

const cartsWork: Fact = { ops: { phase: 'during', kind: 'add' }, are: { class: 'ok' } };
const sales = (count: number, at: string[] = ['A', 'B']): Fact => ({
  ops: { phase: 'during', kind: 'checkout', at, class: 'ok' },
  count,
});
const onlyBSells: Fact = { all: [sales(0, ['A']), sales(1, ['B'])] };
const nothingInA: Fact = { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 };
const oversold: Fact = { mishap: 'oversold stock' };

const steps: LessonFacts['script']['steps'] = [
  { at: 4000, do: 'checkout', node: 'n2', key: LAMPS, value: 9 },
  { at: 7000, do: 'add', node: 'n1', key: CART, value: 'mug' },
  { at: 8000, do: 'cut', between: ['A', 'B'] },
  { at: 15000, do: 'add', node: 'n1', key: CART, value: 'rug' },
  { at: 17000, do: 'add', node: 'n3', key: CART, value: 'chair' },
  { at: 20000, do: 'checkout', node: 'n1', key: LAMPS, value: 1 },
  { at: 32000, do: 'checkout', node: 'n3', key: LAMPS, value: 1 },
  { at: 35000, do: 'heal' },
];

export const oneShopTwoStores: LessonFacts = {
  id: '23-one-shop-two-stores',
  claims: ['S3', 'R5', 'M4', 'PP2', 'RF2', 'RF4', 'Q2', 'DS1', 'DS2', 'D18', 'R10'],
  script: {
    seed: 1,
    system: 'riak',
    knobs: { allowMult: true, n: 3 },
    stores: { stock: { system: 'etcd' } },
    workload: 'shop',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 70000,
    // One copy is enough for a change to the cart.
    steps: steps.map((step) => (step.do === 'add' ? { ...step, options: { dw: 'one', w: 'one' } } : step)),
  },
  runs: {
    strict: { system: 'etcd', knobs: {}, stores: {}, steps },
    loose: { system: 'outbox', knobs: {}, stores: {}, steps },
    tickets: {
      system: 'outbox',
      knobs: {},
      stores: {},
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 12000,
      steps: [
        { at: 1000, do: 'checkout', node: 'n1', key: TICKETS, value: 9 },
        { at: 1500, do: 'post', node: 'n1', key: 'cart/reviews', value: 'Great!' },
        { at: 2000, do: 'add', node: 'n2', key: 'cart/wishes', value: 'opera' },
        { at: 3000, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'checkout', node: 'n1', key: TICKETS, value: 1 },
        { at: 4500, do: 'checkout', node: 'n2', key: TICKETS, value: 1 },
      ],
    },
  },
  view: { ...copies(CART, LAMPS), places: { n1: [50, 30], n2: [28, 30], n3: [76, 30] } },
  slides: [
    {
      kind: 'scene',
      id: 'stores',
      until: 8000,
      view: { ...stock, keys: [CART, LAMPS] },
      when: { held: LAMPS, is: 1 },
    },
    { kind: 'question', preview: [8000] },
    { kind: 'scene', id: 'carts', until: 20000, view: copies(CART), when: cartsWork },
    { kind: 'scene', id: 'orders', until: 35000, view: stock, when: onlyBSells },
    {
      kind: 'scene',
      id: 'heal',
      from: 15000,
      until: 70000,
      view: { ...copies(CART), kind: 'sequence', nodes: ['n1', 'n3'] },
      when: { held: CART, is: ['chair', 'mug', 'rug'] },
    },
    { kind: 'result', picture: { from: 15000, until: 35000, view: requests } },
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
  ],
  choices: [
    { all: [cartsWork, sales(2)] },
    nothingInA,
    { all: [cartsWork, sales(0)] },
    { all: [cartsWork, onlyBSells] },
  ],
  expected: 3,
  apply: {
    expected: 1,
    about: { run: 'tickets', at: 3000 },
    preview: [3000],
    view: copies('cart/reviews', TICKETS, 'cart/wishes'),
    answer: {
      id: 'sold-twice',
      run: 'tickets',
      from: 3000,
      view: { kind: 'copies', keys: [TICKETS] },
      when: oversold,
    },
  },
};
