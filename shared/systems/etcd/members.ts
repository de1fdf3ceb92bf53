import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { becomeFollower } from './election.ts';
import { createMembership } from './member-change.ts';
import { nextProposalId, propose, takePending } from './propose.ts';
import { failReads } from './reads.ts';
import { broadcastAppend, commitByCounting } from './replication.ts';
import { reply, send, setTimer } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import { requestTimeout } from './timeout.ts';
import type { MemberChange, RaftMessage } from './messages.ts';
import { isMember } from './voters.ts';

/**
 * The last words of a process that learns that it is no member any more (etcdserver: stopWithDelay, ErrMemberRemoved).
 */
const REMOVED = 'the member has been permanently removed from the cluster';
/**
 * How long a leader that has removed itself goes on, ms: the others must hear that the entry is committed, or two members
 * are left of whom each waits for the other (etcdserver, applyAll: stopWithDelay of 10 × 100 ms).
 */
const LAST_WORDS = 1000;
/** Messages that only a member may send; a removed one is told in answer to them. */
const FROM_MEMBERS: readonly RaftMessage['kind'][] = [
  'pre-vote',
  'vote',
  'timeout-now',
  'append',
  'heartbeat',
  'propose',
];

/** A change was applied: what follows from it for this node. */
export function afterChange(ctx: StepContext, { kind, node }: MemberChange): void {
  const { state } = ctx;
  if (state.role === 'leader' && kind !== 'member-publish') {
    const majority = `a majority of ${state.nodes.length - (state.learners?.length ?? 0)} is ${state.quorum}`;
    mark(ctx, 'members', `the members are ${state.nodes.join(', ')}; ${majority}`);
    // A smaller majority may have what the larger one had not.
    if (node !== state.self && commitByCounting(ctx)) broadcastAppend(ctx);
  }
  if (node !== state.self) return;
  if (kind === 'member-remove' && state.role === 'leader') setTimer(ctx, 'stop', LAST_WORDS);
  else if (kind === 'member-remove') stop(ctx);
  if (kind === 'member-add') publish(ctx);
}

/** A leader that has removed itself has told the others long enough, unless it was added again meanwhile. */
export function stopRemoved(ctx: StepContext): void {
  if (!isMember(ctx.state)) stop(ctx);
}

/** A new member tells that it runs, again and again until that is in the log. */
export function publish(ctx: StepContext): void {
  const { state } = ctx;
  if (state.membership?.unstarted.includes(state.self) !== true) return;
  setTimer(ctx, 'publish', requestTimeout(state));
  const command = { kind: 'member-publish', node: state.self } as const;
  propose(ctx, state.self, { id: nextProposalId(state), command });
}

/**
 * True if a message comes from a node that was removed: it is not considered, and the node is told (rafthttp). A
 * removed node answers whoever counts on it: it may have been added again, and not know yet.
 */
export function isGone(ctx: StepContext, from: NodeId, { kind }: RaftMessage): boolean {
  const { membership } = ctx.state;
  const index = membership === undefined ? undefined : lookUp(membership.removed, from);
  if (index === undefined || !FROM_MEMBERS.includes(kind)) return false;
  send(ctx, from, { kind: 'gone', index });
  return true;
}

/** A peer has applied this node's removal. If this node has been added again since, it replies to say so. */
export function onGone(ctx: StepContext, from: NodeId, index: number): void {
  const { state } = ctx;
  const membership = (state.membership ??= createMembership());
  if (lookUp(membership.removed, state.self) !== undefined) return;
  if (index <= membership.index) {
    send(ctx, from, { kind: 'back', index: membership.index });
    return;
  }
  membership.removed[state.self] = index;
  stop(ctx);
}

/**
 * A removed node is a member again. Its messages must count from now on: this node learns of the change from the
 * leader's log, and that node may be the leader. (In etcd a re-added member has a new member ID, and only the old ID is
 * rejected.)
 */
export function onBack({ state }: StepContext, from: NodeId, index: number): void {
  const { membership } = state;
  const removal = membership === undefined ? undefined : lookUp(membership.removed, from);
  if (membership !== undefined && removal !== undefined && removal < index) delete membership.removed[from];
}

/** The process ends. The disk of the machine stays as it is; whoever waits here is told. */
function stop(ctx: StepContext): void {
  const { state } = ctx;
  const stopped = { kind: 'error', code: 'unavailable', error: 'etcdserver: server stopped' } as const;
  becomeFollower(ctx, state.term, null, 'it was removed');
  mark(ctx, 'members', `${state.self}: ${REMOVED}`);
  for (const id of keysOf(state.pending)) {
    const request = takePending(state, id);
    if (request !== null) reply(ctx, request.to, request.request, stopped);
  }
  for (const { to, request } of state.watchers ?? []) reply(ctx, to, request, stopped);
  state.waiting = [];
  delete state.watchers;
  failReads(ctx, stopped.error);
}
