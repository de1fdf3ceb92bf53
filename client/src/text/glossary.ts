import { findErrorEntry } from '#shared/describe/error-entry.ts';
import { outcomeMeaning } from '#shared/describe/outcomes/outcome-text.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { systemFor, type System } from '#shared/systems/system.ts';

/** What can be tapped: a word of the field, the version beside a value, or the literal error of a real client. */
export type Tapped = {
  readonly kind: 'word' | 'version' | 'error';
  /** As it stands on the screen. */
  readonly text: string;
  /** The word that is explained, or the key that has the version; the text itself for others. */
  readonly of: string;
  /** For an error: the class of its request, since the same error can mean either. */
  readonly outcomeClass?: OperationRecord['class'] | undefined;
};

/**
 * Every word of the field that screens use, each in one plain sentence for somebody who hears it for the first time.
 * By what stands on the screen, in small letters; of a label with a name in it (`hints for n2`), the words that stay.
 */
const WORDS: Readonly<Record<string, string>> = {
  ok: outcomeMeaning('ok'),
  failed: `${outcomeMeaning('failed')} Exported histories call this “fail”.`,
  unknown: `${outcomeMeaning('unknown')} Exported histories call this “info”.`,
  waiting: outcomeMeaning('pending'),
  'not applied': outcomeMeaning('not-applied'),

  // Roles of a node.
  leader: 'The leader decides the order of all writes, and the other nodes follow it.',
  follower: 'A follower replicates the leader’s log and forwards writes to the leader.',
  'pre-candidate':
    'The node can’t reach a leader. Before starting an election, it checks whether the others would vote for it (pre-vote).',
  candidate: 'The node is standing for election as leader. It needs votes from a majority of the nodes.',
  looking: 'The node is looking for a leader. It can’t accept writes until one is elected.',
  learner: 'A learner replicates all data but doesn’t vote, so it can’t slow down commits.',
  cache:
    'A cache watches one member to keep its copy up to date, and forwards writes to it. It doesn’t vote.',
  observer: 'An observer replicates all data but doesn’t vote.',
  arbiter: 'An arbiter votes in elections but holds no data.',
  rollback: 'The node is undoing writes that never reached a majority.',
  startup: 'The node is copying another node’s data before it takes part.',
  replica: 'A replica is a node with a copy of the data.',
  server: 'A server stores the keys assigned to it.',
  master: 'A master accepts the writes for its keys, and its replicas copy them.',
  primary: 'The primary accepts all writes, and the other nodes replicate them.',
  client: 'This node stores no data. It sends requests to the nodes that do.',
  spare: 'A spare node is running but has not joined the cluster.',
  shard: 'A shard is a subset of the data, stored separately from the rest.',
  coordinator: 'The coordinator asks every participant to vote, then decides whether to commit or abort.',
  'in doubt': 'The node voted yes but hasn’t heard the decision. It is blocked until it does.',
  'lock service': 'The lock service decides who holds the lock, and until when.',
  resource: 'The resource is what the lock protects: here, the page being written.',
  down: 'A node that is down does nothing. To the other nodes, this looks the same as a network partition.',

  // Numbers that grow.
  term: 'A term is the period from one election to the next. A higher term wins, which is how an old leader learns that it has been replaced.',
  revision: 'The revision counts all changes so far. Two nodes with the same revision hold the same data.',
  log: 'The log lists all writes in order. Every node applies the same log, so all reach the same state.',
  committed: 'A write is committed once a majority of the nodes has it. After that it can’t be lost.',
  applied: 'This node has applied the log up to this entry.',
  logged: 'This node has written the log to disk up to this entry.',
  epoch: 'An epoch is one leader’s or owner’s period in charge. A higher epoch wins.',
  'update sequence':
    'This number counts the changes at this node. Other nodes ask for the changes since the last number they saw.',
  'replication offset':
    'This is the node’s position in the replication stream. A replica with a lower offset is lagging.',
  'newest token seen':
    'Each new lock holder gets a higher fencing token, so the resource can reject lower ones.',
  oplog: 'The oplog is the primary’s log of writes. The other members replicate it.',
  'majority has': 'A majority of the members has the writes up to this number, so they won’t be rolled back.',
  'primary last heard':
    'This is when the node last heard from the primary. A primary that stays silent too long may be replaced.',

  // What a node does for others or waits for.
  leases: 'A lease expires unless it is renewed. A lock attached to it is then released.',
  sessions:
    'A session links a client to the cluster. If the client is silent too long, the session expires and its ephemeral data is deleted.',
  serves: 'This shows which requests the node serves. Without a leader it serves none, or only reads.',
  kept: 'The node stores writes for an unreachable node and delivers them later (hinted handoff).',
  slops: 'A slop is a write stored for an unreachable node and delivered when that node is back.',
  hints: 'A hint is a write stored for an unreachable node and delivered when that node is back.',
  'thought down':
    'This node suspects that these nodes have failed and has stopped sending them requests. They may still be running.',
  tombstones: 'A tombstone marks deleted data so that a stale replica can’t bring it back.',
  'left until nodetool cleanup':
    'These keys now belong to other nodes. The old copies remain until somebody runs a cleanup.',
  status: 'This is the node’s membership status, from joining the cluster to leaving it.',
  'not confirmed by': 'This node has sent these changes, but the other node hasn’t acknowledged them.',
  outbox: 'Changes stay in the outbox until the other node acknowledges them, so none is lost.',
  'seats on hold': 'The node is holding each of these seats for a customer whose sale isn’t decided yet.',
  prepared: 'The node voted yes on this transaction. It holds its locks until it hears the decision.',
  votes: 'This shows the votes received so far, or whether this node has a vote.',
  'waiting for locks': 'These transactions are waiting for locks held by another transaction.',
  lock: 'This shows who holds the lock, and until when.',
  promised: 'The node has promised to apply these writes when the primary commits them.',
  'replicas heard': 'These replicas have responded to the primary recently.',

  // Which data is where.
  region: 'A Region is a group of data centres in one part of the world. Each has a copy.',
  leads:
    'The data is split into partitions: p0 r1 is partition 0 in Region 1. This node is the leader of these.',
  follows:
    'The data is split into partitions: p0 r1 is partition 0 in Region 1. This node replicates these from their leaders.',
  'copies of shards': 'The data is split into shards. This node stores a replica of these.',
  regions: 'The keys are split into regions, and each region is served by one server at a time.',
  'region server': 'A region server is the only server for its keys until the master reassigns them.',
  zookeeper:
    'ZooKeeper tracks which nodes are alive and which is the master. It needs a majority to make changes.',
  slots: 'All keys are spread over 16384 slots, and each slot has one master.',
  migrating: 'These slots are moving from this node to another.',
  importing: 'These slots are moving to this node.',
  blocked: 'The node does nothing else until this is finished.',
  replicas: 'These nodes replicate this one. If it fails, one of them takes over (failover).',
  'cluster state':
    'In the “fail” state the node rejects all requests, because some keys have no master or it can reach too few masters.',
  fail: 'A majority of the masters agree that these nodes have failed.',
  'fail?':
    'This node suspects that these nodes have failed, and is checking whether the other masters agree.',
  'config epoch': 'When two masters claim the same slots, the higher config epoch wins.',
  'to move': 'This many parts of the data still have to move to their new nodes.',
  ring: 'Nodes are placed on a hash ring, and each key belongs to the next nodes along it (consistent hashing).',
  claimant: 'The claimant is the member that plans who gets which part of the data.',
  joining: 'These nodes are joining the cluster.',
  leaving: 'These nodes are handing off their data before leaving the cluster.',
  exiting: 'These nodes have handed off all their data and are about to stop.',
  'server.state': 'The server is taking over keys from others.',
  'cluster.xml': 'This shows which server owns which partitions of the data.',

  // MongoDB and CouchDB.
  state: 'This is the state that the member reports for itself.',
  member: 'Only members of the replica set hold data and vote.',
  'pulls from': 'The member replicates from this node, which may not be the primary.',
  'rollback file': 'Rolled-back writes are saved to a file for an administrator to review.',
  deleted:
    'These documents were deleted here. A tombstone remains so that a stale replica can’t bring them back.',
  'replicates to': 'The node sends its changes to these nodes.',
  'cannot replicate to': 'These nodes aren’t responding. The node retries automatically.',
  'maintenance mode': 'The node is copying data and serves no requests until it has finished.',
  'not connected to': 'The connection to these nodes is down.',

  // How strictly people ask.
  linearizable: 'A linearizable read is never stale, because the node checks with the others first.',
  serializable: 'A serializable read is answered by this node alone. It is fast but may be stale.',
  quorum: 'A quorum is a set of nodes large enough that any two quorums overlap. It is often a majority.',
  majority: 'More than half of all nodes. There cannot be two majorities at the same time.',
};

/** What stands beside a value, by system: how it tells an old value from a new one. */
const VERSIONS: Readonly<Record<string, string>> = {
  etcd: 'rev is the revision that wrote this value. A higher revision is newer.',
  zookeeper:
    'The version counts the changes to this value. An ephemeral value is deleted when its client’s session ends.',
  mongodb: 'This is the write’s position in the oplog, and the term of the primary that accepted it.',
  dynamo:
    'This is a vector clock: n1:2 means that n1 has written twice. If two writes are concurrent, both values are kept.',
  riak: 'This is a vector clock: n1:2 means that n1 has written twice. If two writes are concurrent, both values are kept.',
  voldemort:
    'This is a vector clock: n1:2 means that n1 has written twice. If two writes are concurrent, both values are kept.',
  'vector-clock':
    'This is a vector clock: n1:2 means that n1 has written twice. If two writes are concurrent, both values are kept.',
  dynamodb: 'This is the write’s position in the partition’s log. A higher number is newer.',
  cassandra:
    'This is the write’s timestamp, from the clock of the node that accepted it. The last write wins.',
  'redis-cluster': 'The offset is this node’s position in the replication stream.',
  hbase: 'This is the key’s region, and the write’s sequence number within it.',
  couchdb: 'The first number counts the document’s revisions. The letters distinguish conflicting revisions.',
  quorum: 'This is the version number of the write, and who wrote it. The highest number wins.',
  'last-write-wins':
    'This is the write’s timestamp, from the clock of the node that accepted it. The last write wins.',
  'primary-replica': 'The first number is the primary’s epoch; the second counts its writes.',
  'single-copy': 'The first number is the primary’s epoch; the second counts its writes.',
  'two-phase-commit':
    'Until a transaction commits or aborts, its keys are locked and other transactions must wait.',
  lease: 'This is the fencing token that the value was written with. The resource can reject lower tokens.',
  'box-office': 'This is the node that sold the seat or wrote the value.',
  outbox: 'Every node keeps its own log of changes and sends them to the others when it can.',
};

/** Longest first: `region server` is not a region. */
const KNOWN = Object.keys(WORDS).sort((a, b) => b.length - a.length);

/** One plain sentence on a word as it stands on a screen; null for words that are none of the field's. */
export function explainWord(text: string): string | null {
  const said = ` ${text.toLowerCase().replaceAll(/[^a-z.? -]+/g, ' ')} `;
  const word = KNOWN.find((known) => said.includes(` ${known} `));
  return word === undefined ? null : (WORDS[word] ?? null);
}

/**
 * One plain sentence on something that stands on a screen of this system: a word, the version beside a value of the key
 * `of`, or a literal error.
 */
export function explain(
  kind: Tapped['kind'],
  of: string,
  system: System,
  outcomeClass?: Tapped['outcomeClass'],
): string {
  if (kind === 'version') return VERSIONS[systemFor(system, of).id] ?? GENERAL.version;
  if (kind === 'word') return explainWord(of) ?? GENERAL.word;
  return findErrorEntry(system.errors, of, outcomeClass)?.when ?? GENERAL.error;
}

/** For what an engine of another time says in words of its own. */
const GENERAL = {
  version: 'The version shows which of two values is newer.',
  word: 'This term is specific to this system.',
  error: 'This is the error that the real system would return to a program.',
} as const;
