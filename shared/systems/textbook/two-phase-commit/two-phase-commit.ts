// Two-phase commit. Start at replica.ts, which dispatches to coordinator.ts, participant.ts (with locks.ts)
// and termination.ts, the protocol for in-doubt participants. shards.ts places the keys, and driver.ts is the
// client.

import { twoPhaseDriver } from './driver.ts';
import { ERRORS } from './errors.ts';
import { ownerOf } from './shards.ts';
import { twoPhaseCommit } from './replica.ts';
import { CRASH_POINTS } from './types.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { SideMember, SideStatus, RunnableSystem } from '../../system.ts';

const OURS = 'our own choice';

/** Atomic transfers across unreplicated shards, which a single crash can block. */
export const twoPhaseCommitSystem: RunnableSystem = {
  id: 'two-phase-commit',
  family: 'textbook',
  title: 'Textbook: two-phase commit',
  summary:
    'Each account lives on one node, and a transfer updates two accounts atomically. A coordinator that crashes at the wrong moment leaves them locked until it recovers.',
  label: 'CP, but less available than a majority quorum: one failed node blocks',
  pacelc: 'PC/EC: a transfer waits for every participant, and holds its locks until it ends.',
  protocol: twoPhaseCommit,
  driver: twoPhaseDriver,
  hasLeader: false,
  knobs: [
    {
      kind: 'choice',
      name: 'coordinator',
      text: 'Which node coordinates a transfer: the one that received the request, or always the first node.',
      source: OURS,
      default: 'asked',
      choices: ['asked', 'first'],
    },
    {
      kind: 'choice',
      name: 'whenLocked',
      text: 'Whether reads and writes of a locked account wait or fail immediately.',
      source: 'MySQL: locking reads wait unless they say NOWAIT',
      default: 'wait',
      choices: ['wait', 'fail'],
    },
    {
      kind: 'integer',
      name: 'lockTimeout',
      text: 'How long an operation waits for a locked account.',
      source: 'our choice, short enough for a class; MySQL has innodb_lock_wait_timeout = 50 s',
      default: 5000,
      min: 10,
      max: 300_000,
      unit: 'ms',
    },
    {
      kind: 'integer',
      name: 'voteTimeout',
      text: 'How long the coordinator waits for votes. A missing vote counts as no.',
      source: OURS,
      default: 3000,
      min: 10,
      max: 300_000,
      unit: 'ms',
    },
    {
      kind: 'integer',
      name: 'retryAfter',
      forScripts: true,
      text: 'How often an unacknowledged decision is resent, and how often in-doubt nodes ask for it.',
      source: OURS,
      default: 1000,
      min: 50,
      max: 60_000,
      unit: 'ms',
    },
    {
      kind: 'integer',
      name: 'answerTimeout',
      forScripts: true,
      text: 'How long a client waits for an answer.',
      source: OURS,
      default: 10_000,
      min: 100,
      max: 600_000,
      unit: 'ms',
    },
    {
      kind: 'boolean',
      name: 'cooperative',
      text: 'An in-doubt node also asks the other participants, which may know the decision.',
      source: 'Bernstein, Hadzilacos and Goodman 1987, section 7.4: cooperative termination',
      default: true,
    },
    {
      kind: 'choice',
      name: 'heuristic',
      text: 'What a node decides after being in doubt for too long. This may contradict the coordinator’s decision.',
      source: 'X/Open XA: a heuristic decision is made by an operator, never by default',
      default: 'never',
      choices: ['never', 'commit', 'abort'],
    },
    {
      kind: 'integer',
      name: 'heuristicAfter',
      text: 'How long a node stays in doubt before deciding on its own.',
      source: OURS,
      default: 30_000,
      min: 100,
      max: 600_000,
      unit: 'ms',
    },
    {
      kind: 'integer',
      name: 'openingBalance',
      text: 'The balance that a transfer assumes for an account that was never written. An increment starts from 0.',
      source: 'the bank workload',
      default: 100,
      min: 0,
      max: 1_000_000,
      unit: 'units of money',
    },
  ],
  decisions: [
    { kind: 'prepare', text: 'Vote yes or no on a transfer.' },
    { kind: 'outcome', text: 'As the coordinator, commit or abort.' },
    { kind: 'doubt', text: 'After heuristicAfter without an outcome, keep waiting or guess.' },
  ],
  kinds: ['read', 'write', 'delete', 'add', 'remove', 'cas', 'increment', 'append', 'transfer'],
  options: [
    {
      kind: 'choice',
      name: 'crash',
      kinds: ['transfer'],
      choices: CRASH_POINTS,
      default: null,
      text: 'The point in the transfer at which the coordinator crashes.',
    },
  ],
  errors: [
    {
      error: ERRORS.lockTimeout,
      when: 'The account stayed locked for longer than the lock wait timeout.',
      class: 'fail',
    },
    { error: ERRORS.locked, when: 'The account is locked, and clients are set not to wait.', class: 'fail' },
    {
      error: ERRORS.voteTimeout,
      when: 'A participant did not vote in time: it is partitioned, slow or waiting for a lock.',
      class: 'fail',
    },
    {
      error: ERRORS.rolledBack,
      when: 'A participant crashed before voting, or promised another participant not to vote.',
      class: 'fail',
    },
    { error: 'insufficient funds: alice has 20', when: 'The account has insufficient funds.', class: 'fail' },
    { error: ERRORS.sameAccount, when: 'A transfer from an account to itself.', class: 'fail' },
    {
      error: '0 is not an amount of money',
      when: 'The amount to transfer is zero or negative.',
      class: 'fail',
    },
    {
      error: ERRORS['wrong type'],
      when: 'The value has the wrong type, such as a transfer to a set.',
      class: 'fail',
    },
    { error: ERRORS['not an integer'], when: 'The value is not a whole number.', class: 'fail' },
    {
      error: ERRORS.lost,
      when: 'The node timed out or crashed. A read has had no effect.',
      class: 'info',
    },
    { error: twoPhaseDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
  ],
  refuseKnobs: () => null,
  judge,
  placement: (key, nodes) => [ownerOf(key, nodes)],
  judgeKey(key, members, nodes) {
    const owner = ownerOf(key, nodes);
    const view = members.find(({ node }) => node === owner)?.view;
    if (view === undefined) return 'none';
    return view.data[key]?.version.startsWith('locked') === true ? 'none' : 'read-write';
  },
};

/**
 * Which transfers one side of a partition (`members`) can make. Accounts have no replicas, so it needs their owners.
 */
function judge(members: readonly SideMember[], nodes: readonly NodeId[]): SideStatus {
  if (members.length === 0) return { state: 'down', leader: null, text: 'No node is running here.' };
  if (members.length === nodes.length) {
    return { state: 'serving', leader: null, text: 'All accounts are reachable: any transfer is possible.' };
  }
  const names = members.map(({ node }) => node).join(', ');
  const text = `Only the accounts on ${names} are reachable: transfers work only among them.`;
  return { state: 'partly', leader: null, text };
}
