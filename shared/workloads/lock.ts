import type { Workload } from './workload.ts';

const keys = ['printer'];
const names = ['Ada', 'Grace', 'Leslie', 'Barbara'];

export const lock: Workload = {
  id: 'lock',
  title: 'Distributed lock',
  summary: 'One printer, one lock: acquire it, print a page, release it.',
  invariant: 'The lock has one holder at a time, and the printer accepts only increasing fencing tokens.',
  anomaly:
    'A holder that paused too long and its successor both believe they hold the lock, and print on the same page.',
  offers: [
    { kind: 'lock', keys, values: names, share: 4 },
    { kind: 'unlock', keys, values: [], share: 3 },
    { kind: 'write', keys: ['page'], values: names, share: 2 },
    { kind: 'read', keys: ['page', ...keys], values: [], share: 3 },
  ],
  freeKeys: false,
};
