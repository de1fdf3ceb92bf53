import type { Concept } from './concepts/concepts.ts';

/** What a teacher needs to know to choose a built-in lesson. None of it gives the answer away. */
export type Guide = {
  readonly concepts: readonly Concept[];
  /** The IDs of the lessons that this one builds on. */
  readonly after: readonly string[];
};

/** By lesson ID. */
export const GUIDES: Readonly<Record<string, Guide | undefined>> = {
  '31-box-office': { concepts: ['cap-theorem', 'network-partition', 'conflicts'], after: [] },
  '01-who-may-write': { concepts: ['network-partition', 'quorum', 'leader-election'], after: [] },
  '36-could-one-copy': { concepts: ['linearizability', 'stale-reads'], after: ['01-who-may-write'] },
  '37-nobody-has-both': {
    concepts: ['cap-theorem', 'availability', 'partition-tolerance', 'cp', 'ap'],
    after: ['01-who-may-write'],
  },
  '02-fourth-server': { concepts: ['quorum', 'fault-tolerance'], after: ['01-who-may-write'] },
  '03-everything-is-up': { concepts: ['availability', 'quorum'], after: ['01-who-may-write'] },
  '04-one-copy': { concepts: ['availability', 'single-point-of-failure'], after: [] },
  '05-both-said-yes': {
    concepts: ['split-brain', 'eventual-consistency', 'cap-theorem'],
    after: ['01-who-may-write'],
  },
  '06-two-shoppers': { concepts: ['conflicts', 'eventual-consistency'], after: ['05-both-said-yes'] },
  '07-apples-are-back': { concepts: ['conflicts', 'merging', 'crdt'], after: ['06-two-shoppers'] },
  '08-who-decides': { concepts: ['vector-clocks', 'conflicts'], after: ['05-both-said-yes'] },
  '09-ask-one-or-two': { concepts: ['quorum', 'tunable-consistency'], after: ['01-who-may-write'] },
  '10-saved-by-a-quorum': {
    concepts: ['quorum', 'clocks'],
    after: ['05-both-said-yes', '34-quorums-by-hand'],
  },
  '11-two-quorums': {
    concepts: ['quorum', 'hinted-handoff'],
    after: ['34-quorums-by-hand', '35-merging-by-hand'],
  },
  '12-press-like-together': { concepts: ['concurrency', 'counters'], after: ['34-quorums-by-hand'] },
  '13-press-pay-again': { concepts: ['timeouts', 'retries', 'idempotence'], after: [] },
  '14-old-flag': { concepts: ['consistency', 'follower-reads'], after: ['01-who-may-write'] },
  '15-mongo-said-ok': { concepts: ['durability', 'failover'], after: ['01-who-may-write'] },
  '16-redis-neither': {
    concepts: ['failover', 'replication', 'cap-theorem'],
    after: ['01-who-may-write', '05-both-said-yes'],
  },
  '17-six-ap-databases': {
    concepts: ['conflicts', 'eventual-consistency'],
    after: ['05-both-said-yes', '35-merging-by-hand'],
  },
  '18-one-server-dies': { concepts: ['failover', 'sharding'], after: [] },
  '19-spend-it-twice': { concepts: ['invariants', 'split-brain'], after: ['05-both-said-yes'] },
  '20-coordinator-dies': { concepts: ['transactions', 'atomic-commit'], after: ['01-who-may-write'] },
  '21-only-looking': { concepts: ['replication', 'consistency'], after: [] },
  '22-who-has-the-lock': { concepts: ['locks', 'leases', 'process-pauses'], after: [] },
  '23-one-shop-two-stores': {
    concepts: ['system-design', 'cap-theorem'],
    after: ['01-who-may-write', '35-merging-by-hand'],
  },
  '38-design-problems': {
    concepts: ['system-design', 'cap-theorem', 'interview-practice'],
    after: ['23-one-shop-two-stores'],
  },
  '24-answer-before-question': { concepts: ['causality', 'message-order'], after: [] },
  '25-b-hears-both': { concepts: ['network-partition', 'leader-election'], after: ['01-who-may-write'] },
  '26-no-cable-is-cut': { concepts: ['network-partition', 'timeouts'], after: ['01-who-may-write'] },
  '27-across-the-world': { concepts: ['latency', 'pacelc'], after: ['01-who-may-write'] },
  '28-cable-is-mended': { concepts: ['eventual-consistency', 'repair'], after: ['05-both-said-yes'] },
  '29-break-the-promise': { concepts: ['availability', 'slo'], after: ['03-everything-is-up'] },
  '30-all-three': {
    concepts: ['cap-theorem', 'consistency', 'availability'],
    after: ['01-who-may-write', '05-both-said-yes'],
  },
  '34-quorums-by-hand': {
    concepts: ['quorum', 'consistency'],
    after: ['01-who-may-write', '36-could-one-copy'],
  },
  '35-merging-by-hand': { concepts: ['conflicts', 'vector-clocks', 'crdt'], after: ['05-both-said-yes'] },
  '32-commit-by-hand': { concepts: ['transactions', 'atomic-commit'], after: ['01-who-may-write'] },
  '33-election-by-hand': { concepts: ['leader-election', 'quorum'], after: ['01-who-may-write'] },
};
