import { ADMIN_ERRORS } from './admin-errors.ts';
import { riakDriver } from './driver.ts';
import type { ErrorEntry } from '../system.ts';

/**
 * The errors that clients can get: the bodies of Riak KV's HTTP errors (riak_kv_wm_object.erl, riak_kv_wm_crdt.erl),
 * some of which are Erlang terms, then the output of the admin commands, then connection errors. The class `fail` means
 * that the operation had no effect, and `info` that its outcome is unknown.
 */
export const riakErrors: readonly ErrorEntry[] = [
  {
    error: 'PR-value unsatisfied: 1/2',
    when: '503: fewer primaries are up than pr requires.',
    class: 'fail',
  },
  {
    error: 'PW-value unsatisfied: 1/2',
    when: '503: fewer primaries are up than pw requires. Nothing was written.',
    class: 'fail',
  },
  {
    error: 'node_confirms-value unsatisfied: 1/2',
    when: '503: all vnodes have the write and keep it, but they are on fewer nodes than node_confirms requires.',
    class: 'info',
  },
  {
    error: 'request timed out',
    when: '503: too few vnodes acknowledged a write within 60 seconds. Those that received it keep it.',
    class: 'info',
  },
  {
    error: 'request timed out',
    when: '503: too few vnodes answered a read within 60 seconds.',
    class: 'fail',
  },
  {
    error: 'Specified w/dw/pw/node_confirms values invalid for bucket n value of 3',
    when: '400: r, pr, w, dw, pw or node_confirms exceeds n.',
    class: 'fail',
  },
  {
    error: '{insufficient_vnodes,1,need,2}',
    when: '500: too few nodes are up to provide enough vnodes.',
    class: 'fail',
  },
  {
    error: '{too_many_siblings,101}',
    when: '500: the write would leave more than 100 siblings.',
    class: 'fail',
  },
  {
    error: `Invalid operation on datatype 'counter': "write"`,
    when: '400: the data type has no such operation.',
    class: 'fail',
  },
  {
    error: '{precondition,{not_present,<<"apples">>}}',
    when: '500: the item or field to remove is not at this node, and no client here has read it.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.alreadyMember,
    when: 'join: the node is already a full member, not merely staged.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.alreadyMember,
    when: 'join: the node is already a member, but the command was repeated, so the first attempt may have joined it.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.notReachable('riak@n1'),
    when: 'join: the command was repeated, so the first attempt may have joined the node.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.notRunning,
    when: 'join, leave: the member running the command left before there was a plan.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.selfJoin,
    when: 'join: the command was run on the joining node itself.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.notReachable('riak@n1'),
    when: 'join: the new node cannot reach the member it is joining through, or Riak is not running there.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.cannotPlan,
    when: 'join, leave: the ring did not converge for a minute, because a member is down or partitioned. The change stays staged until the next commit.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.cannotCommit,
    when: 'join, leave: the ring did not converge, which was noticed after the plan.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.planChanged,
    when: 'join, leave: for a minute, others altered the staged changes after each plan.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.unableToCommit,
    when: 'join, leave: for a minute, the presumed claimant was not the claimant.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.nothingPlanned,
    when: 'join, leave: for a minute, others committed or the claimant restarted after each plan.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.nothingStaged,
    when: 'join, leave: the staged change is gone, because somebody else committed it or the claimant restarted; or the claimant did not learn of the new node for a minute.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.claimantLost('riak@n2', 'riak@n1', 'plan'),
    when: 'join, leave: the claimant is down, and only it can plan and commit.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.timeout('riak@n2'),
    when: 'join, leave: the claimant was silent for a minute but is not yet considered down.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.leaveFailed,
    when: 'leave: the claimant is down, and may already have staged the change.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.notMember('riak@n1'),
    when: 'leave: the node has already left, or never joined.',
    class: 'fail',
  },
  { error: ADMIN_ERRORS.onlyMember('riak@n1'), when: 'leave: it is the only member.', class: 'fail' },
  {
    error: ADMIN_ERRORS.alreadyLeaving('riak@n1'),
    when: 'leave: the node is already leaving and handing off its data.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.isUp('riak@n1'),
    when: 'leave with down: the node is still responding.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.notMember('"riak@n1"'),
    when: 'leave with down: the node has already left, or never joined.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.isClaimant('riak@n1'),
    when: 'leave with force-remove: only the claimant can remove a node, and it cannot remove itself.',
    class: 'fail',
  },
  {
    error: ADMIN_ERRORS.removeFailed,
    when: 'leave with force-remove: the claimant is down, and may already have staged the change.',
    class: 'info',
  },
  {
    error: ADMIN_ERRORS.notRunning,
    when: 'join, leave: the command ran on a machine outside any cluster, where Riak is not running.',
    class: 'fail',
  },
  {
    error: 'ssh: connect to host n1 port 22: Connection timed out',
    when: 'join: the new machine is unreachable from the node running the command.',
    class: 'fail',
  },
  {
    error: riakDriver.refused('n1'),
    when: 'The node is down, or belongs to no cluster.',
    class: 'fail',
  },
  { error: riakDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
];
