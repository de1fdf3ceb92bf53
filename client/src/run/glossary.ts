import { systemFor, type System } from '../../../shared/systems/system.ts';
import { outcomeWords } from './operation-words.ts';

/** What can be tapped: a word of the field, the version beside a value, or the literal error of a real client. */
export type Tapped = {
  readonly kind: 'word' | 'version' | 'error';
  /** As it stands on the screen. */
  readonly text: string;
  /** The word that is explained, or the key that has the version; the text itself for others. */
  readonly of: string;
};

/**
 * Every word of the field that screens use, each in one plain sentence for somebody who hears it for the first time.
 * By what stands on the screen, in small letters; of a label with a name in it (`hints for n2`), the words that stay.
 */
const WORDS: Readonly<Record<string, string>> = {
  ok: outcomeWords.ok.text,
  fail: outcomeWords.fail.text,
  info: outcomeWords.info.text,
  'under way': outcomeWords.open.text,

  // Roles of a node.
  leader: 'One node decides the order of all changes, and the others follow it.',
  follower: 'A follower copies what the leader decides, and passes writes on to it.',
  'pre-candidate':
    'The node hears no leader and asks whether the others would vote for it, before it disturbs them.',
  candidate: 'The node wants to lead. It needs the votes of more than half of all nodes.',
  looking: 'The node looks for a leader, and until there is one it can change nothing.',
  learner: 'A learner copies everything but has no vote, so it cannot slow decisions down.',
  observer: 'An observer copies everything but has no vote.',
  arbiter: 'An arbiter votes in elections but holds no data.',
  rollback: 'The node takes back writes that it had and the majority never got.',
  startup: 'The node copies the data of another one before it takes part.',
  replica: 'A replica is a node with a copy of the data.',
  server: 'A server keeps the keys that are assigned to it.',
  master: 'The master of some keys takes the writes to them, and its replicas copy it.',
  primary: 'The primary takes all writes, and the others copy it.',
  client: 'This node holds no copy. It asks the nodes that do.',
  spare: 'A spare node runs, but is no member of the cluster until it joins.',
  shard: 'A shard is a part of the data with a home of its own.',
  coordinator: 'The coordinator asks all nodes involved for a yes, and then decides for all.',
  'in doubt': 'The node has promised to go along, and has not heard what was decided. It must wait.',
  'lock service': 'The lock service says who has the lock, and until when.',
  resource: 'The resource is what the lock protects, here the page that is written on.',
  down: 'A node that is down does nothing, and the others cannot tell that from a cut.',

  // Numbers that grow.
  term: 'A term is the time between two elections. A higher number beats a lower one, so an old leader notices that it was replaced.',
  revision: 'The revision counts all changes so far. Two nodes with the same revision hold the same data.',
  log: 'The log lists all changes in their order. Every node goes through the same list, so all come to the same data.',
  committed:
    'A change is committed once more than half of the nodes have it. From then on it cannot be lost.',
  applied: 'This node has carried out the changes up to this number.',
  logged: 'This node has written the changes up to this number to its disk.',
  epoch: 'An epoch is the time of one leader or owner. A higher number beats a lower one.',
  'update sequence':
    'This number counts the changes at this node. Others ask what has come since the last one they know.',
  'replication offset':
    'This is how far the node has come in the stream of changes. A replica with less is behind.',
  'newest token seen': 'Each new owner of the lock gets a higher number, and the page can refuse lower ones.',
  oplog: 'The oplog lists the changes of the primary, and the other members copy it from there.',
  'majority has': 'More than half of the members have the changes up to this number, so they stay.',
  'primary last heard':
    'This is when the node last heard the primary. After too long a silence it may be replaced.',

  // What a node does for others or waits for.
  leases:
    'A lease is a promise that ends by itself when nobody renews it. A lock that hangs on one comes free again.',
  sessions:
    'A session is the line between a client and the cluster. What hangs on it goes when the client is silent for too long.',
  serves: 'This says whom the node answers now. Without a leader it answers nobody, or reads only.',
  kept: 'The node keeps writes for another one that does not answer, and hands them over later.',
  slops: 'A slop is a write that is kept for a node that does not answer, and delivered when it is back.',
  hints: 'A hint is a write that is kept for a node that does not answer, and delivered when it is back.',
  'thought down':
    'This node has had no answer from these for so long that it no longer asks them. They may be well.',
  tombstones: 'A tombstone marks something that was deleted, so that an old copy does not bring it back.',
  'left until nodetool cleanup':
    'These keys belong to other nodes now. The old copies stay until somebody cleans up.',
  status: 'This is where the node stands between joining the cluster and leaving it.',
  'not confirmed by': 'This node has sent these changes on, and the other one has not said that it has them.',
  outbox: 'Changes wait in the outbox until the other node has confirmed them, so that none is forgotten.',
  prepared:
    'The node has said yes to this transaction. It keeps the data locked until it hears the decision.',
  votes: 'These are the votes that have come in, or whether this node has one.',
  'waiting for locks': 'These transactions wait for data that another transaction has locked.',
  lock: 'This is who has the lock, and until when.',
  promised: 'The node has promised to take these changes once the primary says so.',
  'replicas heard': 'These replicas have answered the primary lately.',

  // Which data is where.
  region: 'A Region is a group of data centres in one part of the world. Each has a copy.',
  leads: 'The data is cut into partitions: p0 r1 is partition 0 in Region 1. This node decides for these.',
  follows:
    'The data is cut into partitions: p0 r1 is partition 0 in Region 1. This node copies these from their leaders.',
  'copies of shards': 'The data is cut into shards. This node keeps a copy of these.',
  regions: 'The keys are cut into regions, and each region is served by one server at a time.',
  'region server':
    'A region server is the only one that answers for its keys, until the master gives them to another.',
  zookeeper: 'ZooKeeper keeps the list of who is alive and who is master. It decides by majority.',
  slots: 'All keys are spread over 16384 slots, and each slot has one master.',
  migrating: 'These slots are on their way from this node to another one.',
  importing: 'These slots are on their way to this node.',
  blocked: 'The node does nothing else until this is finished.',
  replicas: 'These nodes copy this one, and one of them takes its place if it fails.',
  'cluster state':
    'With “fail” the node refuses everything, because some keys have no master or it hears too few masters.',
  'fail?': 'This node has had no answer from these, and asks the other masters whether they have.',
  'config epoch': 'When two masters claim the same slots, the one with the higher config epoch has them.',
  'to move': 'So many parts of the data still have to move to their new nodes.',
  ring: 'All nodes stand on a ring, and each key belongs to the next ones on it.',
  claimant: 'The claimant is the member that plans who gets which part of the data.',
  joining: 'These nodes are on their way into the cluster.',
  leaving: 'These nodes hand their data over and leave the cluster.',
  exiting: 'These nodes have handed everything over and are about to stop.',
  'server.state': 'The server is taking over keys from others.',
  'cluster.xml': 'This is which server has which parts of the data.',

  // MongoDB and CouchDB.
  state: 'This is what the member calls itself.',
  member: 'Only members of the set hold data and vote.',
  'pulls from': 'The member copies the changes from this one, which need not be the primary.',
  'rollback file': 'Writes that were taken back are kept in a file, for somebody to look at.',
  deleted:
    'These documents were deleted here. A note of it stays, so that an old copy does not bring them back.',
  'replicates to': 'The node sends its changes to these.',
  'cannot replicate to': 'These do not answer. The node tries again by itself.',
  'maintenance mode': 'The node copies data and answers no questions until it is done.',
  'not connected to': 'The connection to these is broken.',

  // How strictly people ask.
  linearizable: 'A linearizable read never shows anything old. It has to ask others first.',
  serializable:
    'A serializable read is answered by this node alone: at once, but perhaps with something old.',
  quorum: 'A quorum is so many nodes that any two quorums share one. It is often more than half.',
  majority: 'More than half of all nodes. There cannot be two majorities at the same time.',
};

/** What stands beside a value, by system: how it tells an old value from a new one. */
const VERSIONS: Readonly<Record<string, string>> = {
  etcd: 'rev is the number of the change that wrote this value. A higher one is newer.',
  zookeeper:
    'The version counts how often this value was changed. “Ephemeral” means: it goes when its client does.',
  mongodb:
    'This is the place of the write in the list of all changes, and the term of the primary that took it.',
  dynamo:
    'n1:2 means: n1 has written it twice. Where neither of two values has seen the other’s writes, both stay.',
  riak: 'n1:2 means: n1 has written it twice. Where neither of two values has seen the other’s writes, both stay.',
  voldemort:
    'n1:2 means: n1 has written it twice. Where neither of two values has seen the other’s writes, both stay.',
  'vector-clock':
    'n1:2 means: n1 has written it twice. Where neither of two values has seen the other’s writes, both stay.',
  dynamodb: 'This is the place of the write in the partition’s list of changes. A higher number is newer.',
  cassandra: 'This is the time of the write, by the clock of the node that took it. The latest time wins.',
  'redis-cluster': 'The offset says how far this node has come in the stream of changes.',
  hbase: 'This is the region that the key belongs to, and the number of the change in it.',
  couchdb: 'The first number counts how often the document was changed. The letters tell two changes apart.',
  quorum: 'This is the version number of the write, and who wrote it. The highest number wins.',
  'last-write-wins':
    'This is the time of the write, by the clock of the node that took it. The latest time wins.',
  'primary-replica': 'The first number is the epoch of the primary, the second counts its changes.',
  'single-copy': 'The first number is the epoch of the primary, the second counts its changes.',
  'two-phase-commit':
    'While a transaction is not decided, the keys in it are locked and others have to wait.',
  lease: 'This is the number of the lock with which the value was written. The page can refuse lower ones.',
  outbox: 'Every node keeps its own list of changes, and sends them to the others when it can.',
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
export function explain(kind: Tapped['kind'], of: string, system: System): string {
  if (kind === 'version') return VERSIONS[systemFor(system, of).id] ?? GENERAL.version;
  if (kind === 'word') return explainWord(of) ?? GENERAL.word;
  const shape = shapeOf(of);
  return system.errors.find(({ error }) => shapeOf(error) === shape)?.when ?? GENERAL.error;
}

/** For what an engine of another time says in words of its own. */
const GENERAL = {
  version: 'This tells a newer value from an older one.',
  word: 'This is a word of the system’s own.',
  error: 'A program would be told just this by the real system.',
} as const;

/** An error without what differs from one time to the next: numbers, names, and what is quoted. */
function shapeOf(error: string): string {
  return error.replaceAll(/\[.{0,1000}?\]|"[^"]*"|'[^']*'|\bn?\d+(\.\d+)?\b/g, '#');
}
