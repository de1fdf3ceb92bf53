import { OPENING_STOCK } from './programs.ts';
import type { Workload } from './workload.ts';

const keys = ['tickets', 'consoles'];

export const stock: Workload = {
  id: 'stock',
  title: 'Stock',
  summary: `Each product starts with a stock of ${OPENING_STOCK}. Buy while stocks last.`,
  invariant: 'Stock is never oversold.',
  anomaly: 'Both sides of a partition sell the last item.',
  offers: [
    { kind: 'checkout', keys, values: [1, 2], share: 6 },
    { kind: 'read', keys, values: [], share: 4 },
  ],
  freeKeys: false,
};
