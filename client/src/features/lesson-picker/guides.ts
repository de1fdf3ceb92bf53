/** What a teacher needs to know to choose a built-in lesson. None of it gives the answer away. */
export type Guide = {
  /** Completes "Afterwards, students can …". */
  readonly goal: string;
  readonly concepts: readonly string[];
  /** The IDs of the lessons that this one builds on. */
  readonly after: readonly string[];
};

const guide = (goal: string, concepts: readonly string[], after: readonly string[] = []): Guide => ({
  goal,
  concepts,
  after,
});

/** By lesson ID. */
export const GUIDES: Readonly<Record<string, Guide | undefined>> = {
  '31-box-office': guide(
    'explain from their own decisions what a node can and cannot know during a network partition',
    ['CAP theorem', 'Network partition', 'Conflicts'],
  ),
  '01-who-may-write': guide(
    'say which side of a network partition can accept writes in a majority-based cluster, and why',
    ['Network partition', 'Quorum', 'Leader election'],
  ),
  '36-could-one-copy': guide(
    'decide whether a history is linearizable',
    ['Linearizability', 'Stale reads'],
    ['01-who-may-write'],
  ),
  '37-nobody-has-both': guide(
    'say what C, A and P stand for and what CP and AP mean, and prove the CAP theorem',
    ['CAP theorem', 'Availability', 'Partition tolerance', 'CP', 'AP'],
    ['01-who-may-write'],
  ),
  '02-fourth-server': guide(
    'work out how many failures a cluster of a given size tolerates',
    ['Quorum', 'Fault tolerance'],
    ['01-who-may-write'],
  ),
  '03-everything-is-up': guide(
    'tell the uptime of nodes from the availability of a service',
    ['Availability', 'Quorum'],
    ['01-who-may-write'],
  ),
  '04-one-copy': guide('explain what a network partition does to a database with a single copy', [
    'Availability',
    'Single point of failure',
  ]),
  '05-both-said-yes': guide(
    'say how last write wins differs from a single copy during and after a partition',
    ['Split brain', 'Eventual consistency', 'CAP theorem'],
    ['01-who-may-write'],
  ),
  '06-two-shoppers': guide(
    'recognise a write conflict, and compare overwriting with merging',
    ['Conflicts', 'Eventual consistency'],
    ['05-both-said-yes'],
  ),
  '07-apples-are-back': guide(
    'say when the union of two versions is the wrong way to merge them',
    ['Conflicts', 'Merging', 'CRDT'],
    ['06-two-shoppers'],
  ),
  '08-who-decides': guide(
    'use vector clocks to tell concurrent writes from successive ones',
    ['Vector clocks', 'Conflicts'],
    ['05-both-said-yes'],
  ),
  '09-ask-one-or-two': guide(
    'choose read and write quorums, and say what W + R > N costs',
    ['Quorum', 'Tunable consistency'],
    ['01-who-may-write'],
  ),
  '10-saved-by-a-quorum': guide(
    'explain what part clocks play when quorum writes are ordered by timestamp',
    ['Quorum', 'Clocks'],
    ['05-both-said-yes', '34-quorums-by-hand'],
  ),
  '11-two-quorums': guide(
    'explain what a sloppy quorum gains and what it gives up',
    ['Quorum', 'Hinted handoff'],
    ['34-quorums-by-hand', '35-merging-by-hand'],
  ),
  '12-press-like-together': guide(
    'reason about concurrent read-modify-write updates to a counter',
    ['Concurrency', 'Counters'],
    ['34-quorums-by-hand'],
  ),
  '13-press-pay-again': guide('say what a timeout tells a client, and make a retry safe', [
    'Timeouts',
    'Retries',
    'Idempotence',
  ]),
  '14-old-flag': guide(
    'say what a read from a follower guarantees in a consensus system',
    ['Consistency', 'Follower reads'],
    ['01-who-may-write'],
  ),
  '15-mongo-said-ok': guide(
    'choose a write concern, knowing what each acknowledgement promises',
    ['Durability', 'Failover'],
    ['01-who-may-write'],
  ),
  '16-redis-neither': guide(
    'judge whether a system with asynchronous replication is CP, AP or neither',
    ['Failover', 'Replication', 'CAP theorem'],
    ['01-who-may-write', '05-both-said-yes'],
  ),
  '17-six-ap-databases': guide(
    'compare how AP databases resolve the same conflict',
    ['Conflicts', 'Eventual consistency'],
    ['05-both-said-yes', '35-merging-by-hand'],
  ),
  '18-one-server-dies': guide('describe what users of a sharded database notice during a failover', [
    'Failover',
    'Sharding',
  ]),
  '19-spend-it-twice': guide(
    'decide whether an invariant survives when both sides of a partition accept writes',
    ['Invariants', 'Split brain'],
    ['05-both-said-yes'],
  ),
  '20-coordinator-dies': guide(
    'explain what the participants of two-phase commit can do without their coordinator',
    ['Transactions', 'Atomic commit'],
    ['01-who-may-write'],
  ),
  '21-only-looking': guide('decide which reads of an application may go to a replica', [
    'Replication',
    'Consistency',
  ]),
  '22-who-has-the-lock': guide('explain what a lease guarantees when its holder pauses', [
    'Locks',
    'Leases',
    'Process pauses',
  ]),
  '23-one-shop-two-stores': guide(
    'choose CP or AP for each feature of an application, and say what each choice costs',
    ['System design', 'CAP theorem'],
    ['01-who-may-write', '35-merging-by-hand'],
  ),
  '38-design-problems': guide(
    'choose a design for a cache, a shop, a chat, a bank and a feed, and say what it gives up',
    ['System design', 'CAP theorem', 'Interview practice'],
    ['23-one-shop-two-stores'],
  ),
  '24-answer-before-question': guide('say which order of messages a chat has to preserve, and how', [
    'Causality',
    'Message order',
  ]),
  '25-b-hears-both': guide(
    'work out who can still write when only one link fails',
    ['Network partition', 'Leader election'],
    ['01-who-may-write'],
  ),
  '26-no-cable-is-cut': guide(
    'recognise faults that act as a network partition although no cable is cut',
    ['Network partition', 'Timeouts'],
    ['01-who-may-write'],
  ),
  '27-across-the-world': guide(
    'estimate what strong consistency costs in latency when nothing is broken',
    ['Latency', 'PACELC'],
    ['01-who-may-write'],
  ),
  '28-cable-is-mended': guide(
    'say what makes replicas converge after a partition heals',
    ['Eventual consistency', 'Repair'],
    ['05-both-said-yes'],
  ),
  '29-break-the-promise': guide(
    'measure availability and compare it with a service level objective',
    ['Availability', 'SLO'],
    ['03-everything-is-up'],
  ),
  '30-all-three': guide(
    'state the CAP theorem precisely and apply it to real systems',
    ['CAP theorem', 'Consistency', 'Availability'],
    ['01-who-may-write', '05-both-said-yes'],
  ),
  '34-quorums-by-hand': guide(
    'derive R + W > N, and say what it costs in a partition',
    ['Quorum', 'Consistency'],
    ['01-who-may-write', '36-could-one-copy'],
  ),
  '35-merging-by-hand': guide(
    'find the case that breaks a merge rule, and say what a CRDT guarantees',
    ['Conflicts', 'Vector clocks', 'CRDT'],
    ['05-both-said-yes'],
  ),
  '32-commit-by-hand': guide(
    'weigh the options of a participant whose coordinator has gone silent',
    ['Transactions', 'Atomic commit'],
    ['01-who-may-write'],
  ),
  '33-election-by-hand': guide(
    'explain what each of Raft’s voting rules protects against',
    ['Leader election', 'Quorum'],
    ['01-who-may-write'],
  ),
};
