import type { Workload } from './workload.ts';

const keys = ['cart'];
const items = ['apples', 'bread', 'cheese', 'dates', 'eggs', 'figs'];

export const cart: Workload = {
  id: 'cart',
  title: 'Shopping cart',
  summary: 'One cart for the whole class: everybody adds and removes items.',
  invariant: 'Every item that was added and not removed is in the cart.',
  anomaly: 'When two carts are merged, one side’s items vanish or removed items come back.',
  offers: [
    { kind: 'add', keys, values: items, share: 5 },
    { kind: 'remove', keys, values: items, share: 2 },
    { kind: 'read', keys, values: [], share: 3 },
  ],
  freeKeys: false,
};
