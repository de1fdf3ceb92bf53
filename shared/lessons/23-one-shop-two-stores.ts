import type { LessonFacts } from '../teaching/lesson.ts';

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
    until: 54000,
    steps: [
      { at: 4000, do: 'checkout', node: 'n4', key: 'stock/lamp', value: 8 },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 17000, do: 'add', node: 'n1', key: 'cart/basket', value: 'rug' },
      { at: 19000, do: 'add', node: 'n4', key: 'cart/basket', value: 'chair' },
      { at: 21000, do: 'checkout', node: 'n1', key: 'stock/lamp', value: 2 },
      { at: 23000, do: 'checkout', node: 'n4', key: 'stock/lamp', value: 2 },
      { at: 38000, do: 'heal' },
      { at: 50000, do: 'read', node: 'n4', key: 'stock/lamp' },
    ],
  },
  choices: [
    { ops: { phase: 'during' }, are: { class: 'ok' } },
    { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 },
    {
      all: [
        { ops: { phase: 'during', kind: 'add' }, are: { class: 'ok' } },
        { ops: { phase: 'during', kind: 'checkout', class: 'ok' }, count: 0 },
      ],
    },
    {
      all: [
        { ops: { phase: 'during', kind: 'add' }, are: { class: 'ok' } },
        { ops: { phase: 'during', kind: 'checkout', at: 'B' }, are: { class: 'ok' } },
        { ops: { phase: 'during', kind: 'checkout', at: 'A', class: 'ok' }, count: 0 },
      ],
    },
  ],
  expected: 3,
  also: {
    all: [
      { not: { mishap: 'oversold stock' } },
      { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'strict' },
      { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'loose' },
      { mishap: 'oversold stock', run: 'loose' },
    ],
  },
  runs: { strict: { system: 'etcd', stores: {} }, loose: { stores: {} } },
};
