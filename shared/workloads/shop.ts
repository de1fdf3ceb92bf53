import { OPENING_STOCK } from './programs.ts';
import type { Workload } from './workload.ts';

/**
 * Each part may have a store of its own: the name before the slash is the store's. Run on one system, a key with a
 * slash is a key like any other.
 */
export const shop: Workload = {
  id: 'shop',
  title: 'Hybrid shop',
  summary: `One shop, two data stores: a cart and reviews that are always available, and a stock of ${OPENING_STOCK} that is never oversold.`,
  invariant: 'Stock is never oversold, and no cart loses an item.',
  anomaly: 'With a single data store, the shop either closes during a partition or oversells.',
  offers: [
    { kind: 'add', keys: ['cart/basket'], values: ['lamp', 'chair', 'rug', 'clock'], share: 4 },
    { kind: 'checkout', keys: ['stock/lamp', 'stock/chair'], values: [1], share: 2 },
    { kind: 'post', keys: ['cart/reviews'], values: ['lovely', 'too small', 'again!'], share: 1 },
    {
      kind: 'read',
      keys: ['cart/basket', 'cart/reviews', 'stock/lamp', 'stock/chair'],
      values: [],
      share: 3,
    },
  ],
  freeKeys: false,
};
