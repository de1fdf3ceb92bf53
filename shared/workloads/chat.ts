import type { Workload } from './workload.ts';

const keys = ['room'];

export const chat: Workload = {
  id: 'chat',
  title: 'Chat',
  summary: 'One room: everybody sends and reads messages.',
  invariant: 'No message is lost or duplicated, and a reply appears after its question.',
  anomaly: 'Messages vanish, or replies appear before their questions.',
  offers: [
    { kind: 'send', keys, values: ['hello', 'who is there?', 'me', 'bye'], share: 5 },
    { kind: 'read', keys, values: [], share: 5 },
  ],
  freeKeys: false,
};
