// Primary-backup replication. Start at replica.ts, which dispatches messages. writes.ts has the write path, roles.ts
// heartbeats, failover and resynchronisation, and driver.ts the client. single-copy.ts reuses them without replicas.

import { CLIENT_ERRORS, primaryDriver } from './driver.ts';
import { primary } from './replica.ts';
import { ERRORS } from './writes.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Knobs, SideMember, SideStatus, RunnableSystem } from '../../system.ts';

const OURS = 'our own choice';

/** One primary and its replicas, as in the textbook's bank example. */
export const primaryReplica: RunnableSystem = {
  id: 'primary-replica',
  family: 'textbook',
  title: 'Textbook: primary and replicas',
  summary:
    'One node accepts all writes and replicates them. How safe a write is depends on when that node acknowledges it.',
  label: 'CP when synchronous, AP-like when asynchronous',
  pacelc: 'PC/EC when synchronous, PA/EL when asynchronous; reads from replicas may be stale in both',
  protocol: primary,
  driver: primaryDriver,
  hasLeader: true,
  knobs: [
    {
      kind: 'choice',
      name: 'mode',
      text: 'Whether a write is acknowledged once all replicas have prepared it, once some have, or once the primary alone has it.',
      source: 'textbook: writes must succeed on the primary and one replica',
      default: 'semi-synchronous',
      choices: ['synchronous', 'semi-synchronous', 'asynchronous'],
    },
    {
      kind: 'integer',
      name: 'acks',
      text: 'How many replicas must prepare a write in semi-synchronous mode.',
      source: 'textbook: primary and one replica',
      default: 1,
      min: 1,
      max: 299,
      unit: 'replicas',
    },
    {
      kind: 'choice',
      name: 'failover',
      text: 'automatic: replicas replace a primary that they cannot reach. manual: they wait for it to return.',
      source: 'textbooks do not describe failover: manual',
      default: 'manual',
      choices: ['manual', 'automatic'],
    },
    {
      kind: 'boolean',
      name: 'majority',
      text: 'A majority must agree to a failover. Without this, each side of a partition gets its own primary (split brain).',
      source: OURS,
      default: true,
    },
    {
      kind: 'integer',
      name: 'heartbeat',
      text: 'How often the primary sends a heartbeat.',
      source: OURS,
      default: 1000,
      min: 50,
      max: 60_000,
      unit: 'ms',
    },
    {
      kind: 'integer',
      name: 'failoverAfter',
      text: 'How long a primary or replica may be silent before it is considered down.',
      source: OURS,
      default: 5000,
      min: 200,
      max: 300_000,
      unit: 'ms',
    },
    {
      kind: 'integer',
      name: 'prepareTimeout',
      forScripts: true,
      text: 'How long the primary waits for replicas before aborting a write.',
      source: OURS,
      default: 1000,
      min: 50,
      max: 60_000,
      unit: 'ms',
    },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'cas', 'increment', 'append'],
  options: [
    {
      kind: 'choice',
      name: 'from',
      kinds: ['read'],
      choices: ['any', 'primary'],
      default: 'any',
      text: 'any: read this node’s copy, which may be stale. primary: read the primary’s copy.',
    },
  ],
  errors: [
    {
      error: ERRORS.unavailable,
      when: 'Too few replicas are reachable or prepared the write in time. After a failover, a replica that has the write may bring it back.',
      class: 'fail',
    },
    {
      error: ERRORS['wrong type'],
      when: 'The value has the wrong type, such as an increment of a set.',
      class: 'fail',
    },
    {
      error: ERRORS['not an integer'],
      when: 'An increment of a value that is not a whole number.',
      class: 'fail',
    },
    {
      error: CLIENT_ERRORS.noAnswer,
      when: 'The primary did not respond for 5 seconds. A read has had no effect.',
      class: 'info',
    },
    {
      error: CLIENT_ERRORS.lost,
      when: 'The primary crashed or is down. A read has had no effect.',
      class: 'info',
    },
    { error: CLIENT_ERRORS.noPrimary, when: 'Every node redirects the client to another.', class: 'fail' },
    { error: primaryDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
    { error: primaryDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
  ],
  refuseKnobs({ mode, acks, heartbeat, failoverAfter }, nodes) {
    if (Number(failoverAfter) < 2 * Number(heartbeat)) {
      return `failoverAfter: ${String(failoverAfter)} is less than two heartbeats; use at least ${2 * Number(heartbeat)}`;
    }
    if (mode !== 'semi-synchronous' || Number(acks) <= Math.max(1, nodes - 1)) return null;
    return `acks: ${String(acks)} exceeds the number of replicas, ${nodes - 1}`;
  },
  judge,
};

/** Whether one side of a partition (`members`) can accept writes: it needs the primary and enough replicas. */
function judge(members: readonly SideMember[], nodes: readonly NodeId[], knobs: Knobs): SideStatus {
  if (members.length === 0) return { state: 'down', leader: null, text: 'No node is running here.' };
  const leader = primaryOf(members);
  if (leader === null) {
    const text = 'The primary is unreachable: writes fail, and reads from replicas may be stale.';
    return { state: 'no-quorum', leader, text };
  }
  const needed = acksNeeded(knobs, nodes.length);
  if (members.length - 1 < needed) {
    const text = `${leader} is primary and reaches ${members.length - 1} of the ${needed} replicas it needs: writes fail.`;
    return { state: 'no-quorum', leader, text };
  }
  return { state: 'quorum', leader, text: `Writes are accepted; ${leader} is primary.` };
}

function acksNeeded(knobs: Knobs, nodes: number): number {
  if (knobs['mode'] === 'asynchronous') return 0;
  return knobs['mode'] === 'synchronous' ? nodes - 1 : Math.min(Number(knobs['acks']), nodes - 1);
}

/** The primary among these nodes. If several claim the role, the one with the highest epoch. */
function primaryOf(members: readonly SideMember[]): NodeId | null {
  let found: SideMember | null = null;
  for (const member of members) {
    if (member.view.role !== 'primary') continue;
    if (found === null || (member.view.term ?? 0) > (found.view.term ?? 0)) found = member;
  }
  return found?.node ?? null;
}
