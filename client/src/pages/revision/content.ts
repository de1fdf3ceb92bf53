/* What the revision page says. It must fit on three sides of A4 or Letter, which a browser test checks. */

import type { LessonId } from '#shared/lessons/records.ts';

type LessonSlide = { readonly lesson: LessonId; readonly slide: string };

/** A slide of a built-in lesson, or a system's results in the manual. */
export type Evidence = LessonSlide | { readonly system: string };

export type Property = {
  readonly letter: string;
  readonly name: string;
  readonly definition: string;
  readonly note: string;
  readonly evidence: Evidence;
};

export type Choice = {
  readonly name: string;
  readonly meaning: string;
  readonly facts: readonly (readonly [label: string, text: string])[];
  readonly evidence: Evidence;
};

export type SystemRow = {
  readonly name: string;
  readonly usualLabel: 'CP' | 'AP';
  readonly verdict: string;
  readonly behaviour: string;
  readonly evidence: Evidence;
};

/** A way to replicate, or a consistency model. */
export type Concept = {
  readonly name: string;
  readonly meaning: string;
  /** What a design costs, or whether a system with a model can stay available during a partition. */
  readonly consequence: string;
  readonly evidence: LessonSlide;
};

export type Check = { readonly question: string; readonly advice: string; readonly evidence: Evidence };

export type Statement = {
  readonly claim: string;
  readonly isTrue: boolean;
  readonly reason: string;
  readonly evidence: Evidence;
};

export const PROPERTIES: readonly Property[] = [
  {
    letter: 'C',
    name: 'Consistency',
    definition: 'The system answers as if it had a single copy of the data (linearizability).',
    note: 'Once a write is confirmed, no later read returns an older value. That would be a stale read.',
    evidence: { lesson: '37-nobody-has-both', slide: 'consistent' },
  },
  {
    letter: 'A',
    name: 'Availability',
    definition: 'Every running node eventually carries out every request that it gets.',
    note: 'Replying with an error, or waiting for the partition to end, is not available.',
    evidence: { lesson: '37-nobody-has-both', slide: 'available' },
  },
  {
    letter: 'P',
    name: 'Partition tolerance',
    definition: 'Not a third guarantee: the system keeps C, or A, even if the network loses messages.',
    note: 'A cut cable or a wrong firewall rule is enough. No node has to crash. Test with partitions on purpose.',
    evidence: { lesson: '37-nobody-has-both', slide: 'partition' },
  },
];

export const CHOICES: readonly Choice[] = [
  {
    name: 'CP',
    meaning: 'Stay consistent, and turn some requests away',
    facts: [
      ['How', 'Often by waiting for a majority of the nodes. A side without one cannot answer.'],
      ['Cost', 'Errors and timeouts on that side. Even without a partition, requests wait for other nodes.'],
      ['Suits', 'Payments, stock, seat bookings.'],
    ],
    evidence: { lesson: '37-nobody-has-both', slide: 'cp' },
  },
  {
    name: 'AP',
    meaning: 'Stay available, and let the sides disagree',
    facts: [
      ['How', 'Each side answers from its own copy. The copies are merged afterwards.'],
      ['Cost', 'Stale reads, and conflicting writes that must be merged or dropped.'],
      ['Suits', 'Carts, prices, reviews, feeds.'],
    ],
    evidence: { lesson: '37-nobody-has-both', slide: 'ap' },
  },
];

export const SYSTEMS: readonly SystemRow[] = [
  {
    name: 'etcd',
    usualLabel: 'CP',
    verdict: 'CP',
    behaviour: 'A side without a majority confirms no writes. By default it serves no reads either.',
    evidence: { lesson: '37-nobody-has-both', slide: 'cp' },
  },
  {
    name: 'HBase',
    usualLabel: 'CP',
    verdict: 'CP',
    behaviour: 'One node serves each row. While it is out of reach, that row is unavailable.',
    evidence: { lesson: '18-one-server-dies', slide: 'juice' },
  },
  {
    name: 'ZooKeeper',
    usualLabel: 'CP',
    verdict: 'CP for writes',
    behaviour: 'Writes need a majority. Reads use one node’s copy, and can be stale.',
    evidence: { lesson: '14-old-flag', slide: 'stale' },
  },
  {
    name: 'MongoDB',
    usualLabel: 'CP',
    verdict: 'Depends on settings',
    behaviour:
      'CP if writes wait for a majority and reads are set to “linearizable”. A confirmed write that no majority has can be lost.',
    evidence: { lesson: '15-mongo-said-ok', slide: 'heal' },
  },
  {
    name: 'Redis Cluster',
    usualLabel: 'CP',
    verdict: 'Neither',
    behaviour:
      'A cut-off master first confirms writes that a failover loses (not C), and then refuses requests (not A).',
    evidence: { lesson: '16-redis-neither', slide: 'compare' },
  },
  {
    name: 'CouchDB',
    usualLabel: 'AP',
    verdict: 'AP',
    behaviour: 'Both sides write. Both versions are kept, but one is hidden unless you ask.',
    evidence: { lesson: '17-six-ap-databases', slide: 'resolution' },
  },
  {
    name: 'Riak',
    usualLabel: 'AP',
    verdict: 'AP by default',
    behaviour: 'Both sides write. A setting decides whether both values are kept.',
    evidence: { lesson: '17-six-ap-databases', slide: 'compare' },
  },
  {
    name: 'Cassandra',
    usualLabel: 'AP',
    verdict: 'Depends on settings',
    behaviour:
      'AP if a request needs just one copy. Neither if it needs a quorum: the smaller side refuses, yet wrong timestamps can still lose a write.',
    evidence: { lesson: '10-saved-by-a-quorum', slide: 'reads' },
  },
  {
    name: 'DynamoDB',
    usualLabel: 'AP',
    verdict: 'Depends on settings',
    behaviour:
      'CP within one region of the world, if you ask for consistent reads. Between regions it is AP by default, and the later write wins. A strongly consistent global table is CP.',
    evidence: { lesson: '17-six-ap-databases', slide: 'heal' },
  },
  {
    name: 'Voldemort',
    usualLabel: 'AP',
    verdict: 'Depends on settings',
    behaviour:
      'AP if a request needs just one copy. If it needs two of three, a side that has only one copy refuses. It is no longer developed.',
    evidence: { system: 'voldemort' },
  },
];

export const REPLICATION: readonly Concept[] = [
  {
    name: 'Single-leader',
    meaning: 'One node, the leader or primary, orders all writes, and its followers copy them.',
    consequence: 'Writes pause during a failover',
    evidence: { lesson: '41-who-takes-writes', slide: 'trade-offs' },
  },
  {
    name: 'Multi-leader',
    meaning: 'Several nodes confirm writes on their own, and exchange them afterwards.',
    consequence: 'Stale reads, and conflicts to resolve',
    evidence: { lesson: '41-who-takes-writes', slide: 'last-write-wins' },
  },
  {
    name: 'Leaderless',
    meaning: 'Each request goes to all copies, and waits for a quorum, so there is no failover.',
    consequence: 'Concurrent writes conflict, and old copies need repair',
    evidence: { lesson: '41-who-takes-writes', slide: 'leaderless' },
  },
  {
    name: 'State-machine (active) replication',
    meaning: 'Every copy applies the same deterministic commands in the same order, from an agreed log.',
    consequence: 'Agreeing on the log needs a majority',
    evidence: { lesson: '41-who-takes-writes', slide: 'one-leader' },
  },
  {
    name: 'Synchronous',
    meaning: 'A write is confirmed once all backups have it, or some of them if it is semi-synchronous.',
    consequence: 'Writes are slower, and stop if too few backups answer',
    evidence: { lesson: '39-replication', slide: 'wait-answer' },
  },
  {
    name: 'Asynchronous',
    meaning: 'A write is confirmed at once, and copied afterwards.',
    consequence: 'A failover can lose confirmed writes',
    evidence: { lesson: '39-replication', slide: 'result' },
  },
];

/** The third column follows Jepsen's map of consistency models, https://jepsen.io/consistency. */
export const MODELS: readonly Concept[] = [
  {
    name: 'Linearizable (“strong”)',
    meaning:
      'All requests seem to act on one copy, in an order that agrees with real time. This is the C in CAP.',
    consequence: 'No',
    evidence: { lesson: '36-could-one-copy', slide: 'summary' },
  },
  {
    name: 'Sequential',
    meaning:
      'All requests seem to act on one copy, and each client’s requests keep their order. Real time does not count, so a read can be stale.',
    consequence: 'No',
    evidence: { lesson: '40-weaker-promises', slide: 'sequential' },
  },
  {
    name: 'Causal',
    meaning:
      'Nobody sees a write without the writes that it depends on. Unrelated writes may appear in different orders.',
    consequence: 'Yes, if each client stays with one node',
    evidence: { lesson: '24-answer-before-question', slide: 'causal' },
  },
  {
    name: 'FIFO (PRAM)',
    meaning:
      'Everybody sees each client’s writes in that client’s order. Writes of different clients may appear in any order.',
    consequence: 'Yes, if each client stays with one node',
    evidence: { lesson: '39-replication', slide: 'monotonic-writes' },
  },
  {
    name: 'Read-your-writes',
    meaning: 'A client’s reads see what it has written.',
    consequence: 'Yes, if each client stays with one node',
    evidence: { lesson: '39-replication', slide: 'read-your-writes' },
  },
  {
    name: 'Monotonic reads',
    meaning: 'A client’s reads never go back to an older value.',
    consequence: 'Yes',
    evidence: { lesson: '39-replication', slide: 'monotonic-reads' },
  },
  {
    name: 'Monotonic writes',
    meaning: 'Whoever sees a client’s write also sees what it had written before.',
    consequence: 'Yes',
    evidence: { lesson: '39-replication', slide: 'monotonic-writes' },
  },
  {
    name: 'Writes follow reads',
    meaning: 'Whoever sees a client’s write also sees what it had read before.',
    consequence: 'Yes',
    evidence: { lesson: '39-replication', slide: 'writes-follow-reads' },
  },
  {
    name: 'Eventual',
    meaning:
      'The copies agree once writes stop and messages arrive. Until then, a read may return any older value.',
    consequence: 'Yes',
    evidence: { lesson: '40-weaker-promises', slide: 'result' },
  },
];

export const CHECKLIST: readonly Check[] = [
  {
    question: 'Could both sides promise the same thing to different people?',
    advice:
      'No merge repairs a seat that was sold twice, or money that was spent twice. That usually means CP.',
    evidence: { lesson: '23-one-shop-two-stores', slide: 'sold-twice' },
  },
  {
    question: 'Which is worse: a stale answer, or “try again later”?',
    advice: 'Multiply each cost by how often it happens. If stale answers cost more, choose CP.',
    evidence: { lesson: '14-old-flag', slide: 'stale' },
  },
  {
    question: 'If AP: how will conflicting writes merge?',
    advice: 'Keep the later one and lose the other, keep both and let the application choose, or use a CRDT.',
    evidence: { lesson: '35-merging-by-hand', slide: 'merge' },
  },
  {
    question: 'What does the application do after a timeout?',
    advice:
      'The outcome is unknown. Retry with the same request ID, so that the server can recognise a duplicate.',
    evidence: { lesson: '13-press-pay-again', slide: 'ids' },
  },
  {
    question: 'How long may a request take when nothing is broken?',
    advice: 'Consistency requires waiting for other nodes, perhaps on another continent (see PACELC).',
    evidence: { lesson: '27-across-the-world', slide: 'compare' },
  },
];

export const STATEMENTS: readonly Statement[] = [
  {
    claim: 'A system can be consistent and available while the network works.',
    isTrue: true,
    reason: 'The theorem forces a choice only during a partition.',
    evidence: { lesson: '37-nobody-has-both', slide: 'healthy' },
  },
  {
    claim: 'You can pick C and A, and do without P.',
    isTrue: false,
    reason:
      'No network is free of faults. Keeping just one copy does not help the nodes that are cut off from it.',
    evidence: { lesson: '04-one-copy', slide: 'far' },
  },
  {
    claim: 'A CP system always stops completely during a partition.',
    isTrue: false,
    reason: 'If one side has a majority, it keeps working.',
    evidence: { lesson: '01-who-may-write', slide: 'orange' },
  },
  {
    claim: 'If every node is up and replies, even with an error, the system is available.',
    isTrue: false,
    reason: 'Running is not enough. An available node must carry out the request.',
    evidence: { lesson: '03-everything-is-up', slide: 'none' },
  },
  {
    claim: 'In a consistent system, copies can hold different values.',
    isTrue: true,
    reason: 'Consistency is about what clients see. A copy may lag, as long as it does not answer.',
    evidence: { lesson: '01-who-may-write', slide: 'reads' },
  },
  {
    claim: 'A write that timed out has failed.',
    isTrue: false,
    reason:
      'It is unanswered, not refused, so its outcome is unknown. It may have taken effect, or may still do so.',
    evidence: { lesson: '02-fourth-server', slide: 'unknown' },
  },
  {
    claim:
      'Writing to W of N copies and reading R of them guarantees consistency if W\u00a0+\u00a0R\u00a0>\u00a0N.',
    isTrue: false,
    reason:
      'Reads meet every confirmed write. But while a write is unfinished, one read can see it and a later one miss it. And both sides can write, unless W\u00a0>\u00a0N/2.',
    evidence: { lesson: '34-quorums-by-hand', slide: 'not-linearizable' },
  },
  {
    claim: 'Two shoppers add to one cart on different sides. Last write wins keeps both items.',
    isTrue: false,
    reason: 'The later cart replaces the earlier one, so a confirmed item is lost.',
    evidence: { lesson: '35-merging-by-hand', slide: 'lost' },
  },
  {
    claim: 'Vector clocks detect conflicts, but do not resolve them.',
    isTrue: true,
    reason: 'They show that neither writer knew of the other’s write. The application still has to choose.',
    evidence: { lesson: '35-merging-by-hand', slide: 'versions' },
  },
  {
    claim: 'Every database is either CP or AP.',
    isTrue: false,
    reason: 'The theorem rules out C together with A. It does not promise that you get either.',
    evidence: { lesson: '16-redis-neither', slide: 'compare' },
  },
];

export const TERMS: readonly (readonly [term: string, meaning: string])[] = [
  [
    'Quorum',
    'How many nodes must answer. With R\u00a0+\u00a0W\u00a0>\u00a0N, reads meet confirmed writes. With W\u00a0>\u00a0N/2, only one side writes.',
  ],
  [
    'Committed (Raft)',
    'A leader commits an entry of its own term once a majority stores it. That commits all earlier entries too. For an entry of an earlier term, a majority alone is not enough.',
  ],
  ['Split brain', 'Both sides of a partition accept writes, and disagree.'],
  ['Last write wins', 'Of two conflicting writes, the one with the later timestamp is kept.'],
  [
    'Vector clock',
    'One counter per node, stored with a value. A write takes the highest counters that it has seen, and adds 1 to its own. Two values conflict if each is ahead in some counter.',
  ],
  ['CRDT', 'A conflict-free replicated data type: concurrent operations have the same effect in any order.'],
  ['PACELC', 'In a Partition, choose A or C. Else, choose low Latency (fast answers) or C.'],
];
