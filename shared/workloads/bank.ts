import { OPENING_BALANCE } from './programs.ts';
import type { Workload } from './workload.ts';

const keys = ['alice', 'bob', 'carol', 'dave'];

export const bank: Workload = {
  id: 'bank',
  title: 'Bank transfer',
  summary: `Move money between four accounts that start with ${OPENING_BALANCE} each.`,
  invariant: 'No transfer creates or destroys money, and no balance goes below zero.',
  anomaly:
    'Money is created or lost: a transfer is only half applied, or both sides of a partition spend the same money.',
  offers: [
    { kind: 'transfer', keys, values: [10, 25, 50], share: 6 },
    { kind: 'read', keys, values: [], share: 4 },
  ],
  freeKeys: false,
};
