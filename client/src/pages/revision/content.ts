/* What the revision page says. It must fit on two sides of A4 or Letter, which a browser test checks. */

/** A slide of a built-in lesson, or a system's results in the manual. */
export type Evidence = { readonly lesson: string; readonly slide: string } | { readonly system: string };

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
    definition: 'The system answers as if it had a single copy of the data.',
    note: 'Once a write is confirmed, no later read returns an older value (a stale read). The exact term is linearizability.',
    evidence: { lesson: '36-could-one-copy', slide: 'stale-answer' },
  },
  {
    letter: 'A',
    name: 'Availability',
    definition: 'Every running node eventually carries out every request that it gets.',
    note: 'An error or a timeout does not count. “That seat is taken” does: it is an answer.',
    evidence: { lesson: '03-everything-is-up', slide: 'services' },
  },
  {
    letter: 'P',
    name: 'Partition tolerance',
    definition: 'The system’s guarantees hold even if the network loses messages between nodes.',
    note: 'In a partition, nodes keep running but cannot reach each other.',
    evidence: { lesson: '37-nobody-has-both', slide: 'two-worlds' },
  },
];

export const CHOICES: readonly Choice[] = [
  {
    name: 'CP',
    meaning: 'Stay consistent, and turn some requests away',
    facts: [
      ['How', 'Wait for a quorum, usually a majority of the nodes. A side without one stops.'],
      ['Cost', 'Errors and timeouts on that side, and slower requests at all times.'],
      ['Suits', 'Payments, stock, seats, locks.'],
    ],
    evidence: { lesson: '01-who-may-write', slide: 'reads' },
  },
  {
    name: 'AP',
    meaning: 'Stay available, and let the sides disagree',
    facts: [
      ['How', 'Each side answers from its own copy. The copies are merged afterwards.'],
      ['Cost', 'Stale reads, and conflicting writes that must be merged or dropped.'],
      ['Suits', 'Carts, catalogues, reviews, feeds.'],
    ],
    evidence: { lesson: '05-both-said-yes', slide: 'reads' },
  },
];

export const SYSTEMS: readonly SystemRow[] = [
  {
    name: 'etcd',
    usualLabel: 'CP',
    verdict: 'CP',
    behaviour: 'A side without a majority can neither write nor, by default, read.',
    evidence: { lesson: '01-who-may-write', slide: 'reads' },
  },
  {
    name: 'HBase',
    usualLabel: 'CP',
    verdict: 'CP',
    behaviour: 'One server owns each row. If it is lost, the row waits for a new owner.',
    evidence: { lesson: '18-one-server-dies', slide: 'juice' },
  },
  {
    name: 'ZooKeeper',
    usualLabel: 'CP',
    verdict: 'CP for writes',
    behaviour: 'Writes need a majority, but reads are local and can be stale.',
    evidence: { lesson: '14-old-flag', slide: 'stale' },
  },
  {
    name: 'MongoDB',
    usualLabel: 'CP',
    verdict: 'Depends on settings',
    behaviour:
      'CP with majority writes and linearizable reads. A write that waits for only one copy can be confirmed, then lost.',
    evidence: { lesson: '15-mongo-said-ok', slide: 'heal' },
  },
  {
    name: 'Redis Cluster',
    usualLabel: 'CP',
    verdict: 'Neither',
    behaviour: 'A cut-off master confirms writes that are later lost, and then refuses requests.',
    evidence: { lesson: '16-redis-neither', slide: 'compare' },
  },
  {
    name: 'CouchDB',
    usualLabel: 'AP',
    verdict: 'AP',
    behaviour: 'Both sides write. It keeps both versions, but a plain read shows only one.',
    evidence: { lesson: '17-six-ap-databases', slide: 'resolution' },
  },
  {
    name: 'Riak',
    usualLabel: 'AP',
    verdict: 'AP',
    behaviour: 'Both sides write, using stand-in nodes. By default, only the later value is kept.',
    evidence: { lesson: '17-six-ap-databases', slide: 'compare' },
  },
  {
    name: 'Cassandra',
    usualLabel: 'AP',
    verdict: 'Depends on settings',
    behaviour:
      'At level ONE, any reachable copy answers. At QUORUM it is neither: the minority fails, and a wrong clock can still lose a write.',
    evidence: { lesson: '10-saved-by-a-quorum', slide: 'reads' },
  },
  {
    name: 'DynamoDB',
    usualLabel: 'AP',
    verdict: 'Depends on settings',
    behaviour:
      'CP within a region, if you ask for consistent reads. Between regions it is AP by default, and the last write wins.',
    evidence: { lesson: '17-six-ap-databases', slide: 'heal' },
  },
  {
    name: 'Voldemort',
    usualLabel: 'AP',
    verdict: 'Depends on settings',
    behaviour: 'With the usual quorum, two of three copies, a side that has only one copy fails.',
    evidence: { system: 'voldemort' },
  },
];

export const CHECKLIST: readonly Check[] = [
  {
    question: 'Could two confirmed writes break a promise that no merge can repair?',
    advice: 'The last seat sold twice, or money spent twice: choose CP.',
    evidence: { lesson: '23-one-shop-two-stores', slide: 'sold-twice' },
  },
  {
    question: 'Will somebody act on what they read?',
    advice: 'If a stale read costs more than “try again later”, choose CP. If it costs less, consider AP.',
    evidence: { lesson: '14-old-flag', slide: 'stale' },
  },
  {
    question: 'If AP: how will conflicting writes merge?',
    advice:
      'Last write wins drops one. Keeping both leaves the choice to the application. A CRDT merges them by itself.',
    evidence: { lesson: '07-apples-are-back', slide: 'merges' },
  },
  {
    question: 'If CP: what does a client do after a timeout?',
    advice: 'Retry with the same request ID, so that the write takes effect only once.',
    evidence: { lesson: '13-press-pay-again', slide: 'ids' },
  },
  {
    question: 'How long may a request take when nothing is broken?',
    advice: 'Consistency means waiting for distant copies even then. If that is too slow, consider AP.',
    evidence: { lesson: '27-across-the-world', slide: 'compare' },
  },
];

export const STATEMENTS: readonly Statement[] = [
  {
    claim: 'A system can be consistent and available while the network works.',
    isTrue: true,
    reason: 'The theorem forces a choice only during a partition.',
    evidence: { lesson: '30-all-three', slide: 'available' },
  },
  {
    claim: 'You can pick C and A, and do without P.',
    isTrue: false,
    reason:
      'You cannot choose a network that never fails. Even a single database is unavailable to whoever is cut off from it.',
    evidence: { lesson: '04-one-copy', slide: 'far' },
  },
  {
    claim: 'A CP system stops completely during a partition.',
    isTrue: false,
    reason: 'A side that has a majority keeps working.',
    evidence: { lesson: '01-who-may-write', slide: 'orange' },
  },
  {
    claim: 'If every node is up and replies, even with an error, the system is available.',
    isTrue: false,
    reason: 'Availability is not uptime. Nodes must carry requests out, or refusing them all would count.',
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
    reason: 'Its outcome is unknown. It may have taken effect, or may still do so.',
    evidence: { lesson: '02-fourth-server', slide: 'unknown' },
  },
  {
    claim:
      'With N copies, writing to W and reading from R guarantees consistency if W\u00a0+\u00a0R\u00a0>\u00a0N.',
    isTrue: false,
    reason:
      'It only makes reads and writes overlap. Wrong clocks, stand-in nodes and unfinished writes can still give stale reads.',
    evidence: { lesson: '10-saved-by-a-quorum', slide: 'reads' },
  },
  {
    claim: 'Two shoppers add to one cart on different sides. Last write wins keeps both items.',
    isTrue: false,
    reason: 'The later cart replaces the earlier one, so a confirmed item is lost.',
    evidence: { lesson: '06-two-shoppers', slide: 'checkout' },
  },
  {
    claim: 'Vector clocks detect conflicts, but do not resolve them.',
    isTrue: true,
    reason: 'They show that neither write had seen the other. The application still has to choose.',
    evidence: { lesson: '08-who-decides', slide: 'read' },
  },
  {
    claim: 'Every database is either CP or AP.',
    isTrue: false,
    reason: 'The theorem rules out having both. It does not promise that you get either.',
    evidence: { lesson: '16-redis-neither', slide: 'compare' },
  },
];

export const TERMS: readonly (readonly [term: string, meaning: string])[] = [
  ['Node', 'One server, usually with its own copy (replica) of the data.'],
  ['Quorum', 'The nodes that must answer a request. Any two majorities share a node.'],
  ['Stand-in', 'A node that stores a write for one that is out of reach (a sloppy quorum).'],
  ['Split brain', 'Both sides of a partition accept writes, and disagree.'],
  ['Eventual consistency', 'Copies agree once writes stop and messages get through. There is no deadline.'],
  ['Last write wins', 'Of two conflicting writes, the one with the later timestamp is kept.'],
  ['Vector clock', 'A counter for each node, which records the writes that a value has seen.'],
  ['CRDT', 'A conflict-free replicated data type: a counter or set whose copies always merge alike.'],
  ['PACELC', 'In a Partition, choose Availability or Consistency; Else, low Latency or Consistency.'],
];
