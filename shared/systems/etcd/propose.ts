import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { isMemberChange } from './member-change.ts';
import { judgeChange } from './member-health.ts';
import { appendProposal } from './replication.ts';
import { reply, send } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { PendingRequest, RaftState } from './types.ts';
import type { Proposal } from './messages.ts';

/**
 * The error that the leader's own clients get while it hands over (raft.go, ErrProposalDropped). Nobody tells other
 * members, nor whoever wants to change the members: etcd waits for raft's word on a proposal of its own alone.
 */
const DROPPED = 'rpc error: code = Unknown desc = raft proposal dropped';

/**
 * A leader accepts a proposal and a follower forwards it. Without a leader it waits outside Raft. `from`: the member
 * that sent it.
 */
export function propose(ctx: StepContext, from: NodeId, proposal: Proposal): void {
  const { state } = ctx;
  if (state.role === 'leader') lead(ctx, from, proposal);
  else if (state.leader === null) state.waiting.push(proposal);
  else send(ctx, state.leader, { kind: 'propose', proposal, serial: serial(state) });
}

/** The leader does not take a change of members: its member tells the client. */
export function onRefused(
  ctx: StepContext,
  { id, error }: { readonly id: string; readonly error: string },
): void {
  const request = takePending(ctx.state, id);
  if (request === null) return;
  reply(ctx, request.to, request.request, { kind: 'error', code: 'failed-precondition', error });
}

/** The client that waits for a proposal of this member, which is thereby answered. */
export function takePending(state: RaftState, id: string): PendingRequest | null {
  const request = lookUp(state.pending, id) ?? null;
  if (request !== null) delete state.pending[id];
  return request;
}

export function nextProposalId(state: RaftState): string {
  return proposalId(state, ++state.proposals);
}

export function proposalId({ self, incarnation }: RaftState, count: number): string {
  return `${self}/${incarnation}/${count}`;
}

export function proposerOf(id: string): NodeId {
  return id.split('/').slice(0, -2).join('/');
}

function lead(ctx: StepContext, from: NodeId, proposal: Proposal): void {
  const { id, command } = proposal;
  const verdict = isMemberChange(command) ? judgeChange(ctx, command) : 'take';
  if (verdict === 'ignore') return;
  if (verdict === 'take') {
    if (ctx.state.transferee === undefined) appendProposal(ctx, proposal);
    else if (from === ctx.state.self && !isMemberChange(command)) onRefused(ctx, { id, error: DROPPED });
    return;
  }
  const refused = { kind: 'refused', id, error: verdict.error } as const;
  if (from === ctx.state.self) onRefused(ctx, refused);
  else send(ctx, from, refused);
}

/** Rises over restarts, so that a new process is not taken for an echo of the old. */
function serial(state: RaftState): number {
  return state.incarnation * 1_000_000 + ++state.forwarded;
}
