import { blockFor, CONSISTENCY_LEVELS } from './consistency.ts';
import { cassandraDriver } from './driver.ts';
import { cassandra as protocol } from './replica.ts';
import { placement, rangesOf } from '../common/ring.ts';
import { CASSANDRA_ERRORS } from './error-table.ts';
import { latestVoters, type RunnableSystem } from '../system.ts';

const CONFIG = 'apache/cassandra config/Config.java';
const LEVELS = CONSISTENCY_LEVELS.filter((level) => level !== 'SERIAL' && level !== 'LOCAL_SERIAL');

/**
 * Apache Cassandra 4 with one data centre, and one table with a row per key.
 *
 * This file declares the settings and operations. Start reading at replica.ts, the node's state machine, and
 * dispatch.ts. State is in types.ts and work.ts, and messages in messages.ts and requests.ts.
 * - The coordinator: write, read, read-repair, counter, transaction (with paxos, the replica's side).
 * - Storage and anti-entropy: columns, storage, hints, repair.
 * - Failure detection: gossip, heartbeats.
 * - Ring changes: administration, movement, removal, forced-removal, streams, statuses, preconditions.
 * - The client: driver, errors.
 */
export const cassandra: RunnableSystem = {
  id: 'cassandra',
  family: 'any',
  title: 'Cassandra',
  summary:
    'Each request chooses how many replicas must respond. Of two writes to one cell, the later timestamp silently wins.',
  label: 'AP',
  pacelc: 'PA/EL; nearly PC/EC per key at QUORUM; PC/EC for lightweight transactions',
  protocol,
  driver: cassandraDriver,
  knobs: [
    {
      name: 'replicationFactor',
      text: 'How many nodes store each key.',
      source: 'CREATE KEYSPACE … WITH replication: no default; 3 is common',
      kind: 'integer',
      default: 3,
      min: 1,
      max: 9,
      unit: 'replicas',
    },
    {
      name: 'consistency',
      text: 'The default consistency level. The picture also uses it to show which sides are available.',
      source: 'Java driver, QueryOptions.DEFAULT_CONSISTENCY_LEVEL',
      kind: 'choice',
      default: 'LOCAL_ONE',
      choices: LEVELS,
    },
    {
      name: 'phiConvictThreshold',
      text: 'The failure detector’s threshold for marking a silent node as down: 8 is about 18 heartbeat intervals.',
      source: `${CONFIG}: phi_convict_threshold, 5 to 16`,
      kind: 'integer',
      default: 8,
      min: 5,
      max: 16,
      unit: 'φ',
    },
    {
      name: 'maxHintWindow',
      text: 'How long hints are stored for a node that is down. Later writes reach it only by repair. 0 disables hints.',
      source: `${CONFIG}: max_hint_window, 3 hours`,
      kind: 'integer',
      default: 10_800_000,
      min: 0,
      max: 86_400_000,
      unit: 'ms',
    },
    {
      name: 'readRepair',
      text: 'BLOCKING: a read that finds differing replicas repairs them before responding. NONE: no read repair.',
      source: 'apache/cassandra doc operating/read_repair.adoc: BLOCKING since 4.0',
      kind: 'choice',
      default: 'BLOCKING',
      choices: ['BLOCKING', 'NONE'],
    },
    {
      name: 'speculativeRetry',
      text: 'How long a read or its read repair waits for a replica before turning to another. 0 disables this.',
      source: 'CREATE TABLE … speculative_retry: 99p of recent reads; here a fixed time, as in `50ms`',
      kind: 'integer',
      default: 50,
      min: 0,
      max: 5000,
      unit: 'ms',
    },
    {
      name: 'gcGrace',
      text: 'How long tombstones are kept. A replica that misses the delete for longer brings the value back.',
      source: 'CREATE TABLE … gc_grace_seconds: 10 days',
      kind: 'integer',
      default: 864_000,
      min: 0,
      max: 864_000,
      unit: 's',
    },
    {
      name: 'writeTimeout',
      forScripts: true,
      text: 'How long a coordinator waits for replicas to acknowledge a write.',
      source: `${CONFIG}: write_request_timeout`,
      ...timeout(2000),
    },
    {
      name: 'readTimeout',
      text: 'How long a coordinator waits for replicas to answer a read.',
      source: `${CONFIG}: read_request_timeout`,
      ...timeout(5000),
    },
    {
      name: 'counterTimeout',
      forScripts: true,
      text: 'How long a coordinator waits for an increment.',
      source: `${CONFIG}: counter_write_request_timeout`,
      ...timeout(5000),
    },
    {
      name: 'casContentionTimeout',
      forScripts: true,
      text: 'How long a lightweight transaction is retried under contention.',
      source: `${CONFIG}: cas_contention_timeout`,
      ...timeout(1000),
    },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'cas', 'increment', 'append', 'sync', 'join', 'leave'],
  options: [
    {
      name: 'command',
      kinds: ['leave'],
      text: 'decommission: the node streams its rows to others and leaves. removenode: the node is dead, and the others re-replicate its rows. removenode force: abandons stuck removals. assassinate: drops the node from the ring without re-replicating its rows.',
      kind: 'choice',
      choices: ['decommission', 'removenode', 'removenode force', 'assassinate'],
      default: 'decommission',
    },
    {
      name: 'consistency',
      kinds: ['read', 'write', 'delete', 'add', 'remove', 'cas', 'increment', 'append'],
      text: 'How many replicas must respond. SERIAL reads are ordered with lightweight transactions.',
      kind: 'choice',
      choices: CONSISTENCY_LEVELS,
      default: null,
    },
    {
      name: 'if',
      kinds: ['write', 'delete', 'add', 'remove', 'append'],
      text: 'A lightweight transaction: applies only if the current value matches; or EXISTS, or NOT EXISTS.',
      kind: 'value',
      default: null,
    },
    {
      name: 'column',
      kinds: ['read', 'write', 'cas'],
      text: 'Use a column of the row instead of its value. Each column has its own timestamp.',
      kind: 'value',
      default: null,
    },
    {
      name: 'timestamp',
      kinds: ['write', 'delete', 'add', 'remove', 'append'],
      text: 'USING TIMESTAMP: microseconds, instead of the coordinator’s clock.',
      kind: 'integer',
      min: 1,
      max: Number.MAX_SAFE_INTEGER,
      unit: 'µs',
      default: null,
    },
  ],
  // The driver reports a failed condition as a result, with the current value.
  claims: { conditionErrors: [] },
  errors: CASSANDRA_ERRORS,
  hasLeader: false,
  refuseKnobs({ replicationFactor, consistency }, nodes) {
    const factor = Number(replicationFactor);
    if (factor > nodes) return `replicationFactor: ${factor} is more than the number of nodes, ${nodes}`;
    const required = requiredBy(consistency, factor);
    return required > factor
      ? `consistency: ${String(consistency)} needs ${required} replicas, replicationFactor is ${factor}`
      : null;
  },
  /** Counts the token ranges that have enough replicas on this side for the consistency level. */
  judge(members, nodes, knobs) {
    const here = new Set(members.map(({ node }) => node));
    const factor = Number(knobs['replicationFactor']);
    const ranges = rangesOf(latestVoters(members, nodes), factor).map(
      (owners) => owners.filter((owner) => here.has(owner)).length,
    );
    const countServable = (level: unknown): number =>
      ranges.filter((owners) => owners >= requiredBy(level, factor)).length;
    const byDefault = countServable(knobs['consistency']);
    const text = `can serve ${countServable('QUORUM')} of ${ranges.length} key ranges at QUORUM, ${countServable('ONE')} at ONE`;
    const state = byDefault === ranges.length ? 'serving' : byDefault > 0 ? 'partly' : 'down';
    return { state, leader: null, text };
  },
  placement: (key, nodes, knobs) => placement(key, nodes, Number(knobs['replicationFactor'])),
  judgeKey(key, members, nodes, knobs) {
    const factor = Number(knobs['replicationFactor']);
    const owners = placement(key, latestVoters(members, nodes), factor);
    const here = members.filter(({ node }) => owners.includes(node)).length;
    if (here >= requiredBy(knobs['consistency'], factor)) return 'read-write';
    // At ANY a hint is enough for a write, but hints cannot be read.
    return knobs['consistency'] === 'ANY' && members.length > 0 ? 'write' : 'none';
  },
};

function timeout(milliseconds: number) {
  return { kind: 'integer', default: milliseconds, min: 10, max: 60_000, unit: 'ms' } as const;
}

function requiredBy(level: unknown, factor: number): number {
  return blockFor(CONSISTENCY_LEVELS.find((known) => known === level) ?? 'ONE', factor);
}
