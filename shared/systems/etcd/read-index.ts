import type { NodeId } from '../../sim/operation.ts';
import { broadcastHeartbeat } from './heartbeat.ts';
import { termAt } from './log.ts';
import { peerOf } from './peer.ts';
import { send } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { Peer, RaftState, ReadRequest } from './types.ts';
import { isVoter } from './voters.ts';

/**
 * The leader's part of a linearizable read (Ongaro 2014 §6.4): remember the commit index, make sure by a round
 * of heartbeats that nobody else has become leader meanwhile, and give the index to the member that asked.
 */
export function onReadIndex(ctx: StepContext, member: NodeId, id: number): void {
  const context = enqueue(ctx, member, id);
  if (context > 0) broadcastHeartbeat(ctx, context);
}

/** Returns the context of the round that must now be sent to everybody, or 0. */
function enqueue(ctx: StepContext, member: NodeId, id: number): number {
  const { state } = ctx;
  if (state.quorum === 1) {
    confirm(ctx, { member, id, index: state.commit, context: 0 });
    return 0;
  }
  // Before a commit of its own term a leader may not know the newest committed entry.
  if (!hasCommittedInTerm(state)) {
    state.earlyReads.push({ member, id });
    return 0;
  }
  // Voters elect nobody else while they hear this leader, or have heard it lately (raft.go, ReadOnlyLeaseBased).
  if (state.leaseReads) {
    confirm(ctx, { member, id, index: state.commit, context: 0 });
    return 0;
  }
  state.readQueue.push({ member, id, index: state.commit, context: ++state.readContext });
  return state.readContext;
}

/** The round that regular heartbeats carry, so that one lost heartbeat does not lose the read. */
export function latestReadContext(state: RaftState): number {
  return state.readQueue.at(-1)?.context ?? 0;
}

/** A follower has answered a heartbeat of that round, or a later one: for earlier reads that proves as much. */
export function onReadAck(ctx: StepContext, peer: Peer, context: number): void {
  const { state } = ctx;
  const before = peer.readAck;
  peer.readAck = Math.max(before, context);
  const oldest = state.readQueue[0];
  if (
    oldest === undefined ||
    oldest.context > context ||
    !mayBeConfirmed(state, oldest, before < oldest.context)
  )
    return;
  let acks = 1;
  for (const other of state.others) {
    if ((peerOf(state, other)?.readAck ?? 0) >= context && isVoter(state, other)) acks++;
  }
  if (acks < state.quorum) return;
  const done = state.readQueue.filter((read) => read.context <= context);
  state.readQueue = state.readQueue.filter((read) => read.context > context);
  for (const read of done) confirm(ctx, read);
}

/** How many followers have acknowledged a read, at most. It is not state: it only skips counts that must fail. */
const ackBounds = new WeakMap<ReadRequest, number>();

/** To be called for each acknowledgement that covers the oldest read. `isFirst`: its sender's earlier ones did not. */
function mayBeConfirmed(state: RaftState, oldest: ReadRequest, isFirst: boolean): boolean {
  const known = ackBounds.get(oldest);
  const bound =
    known === undefined
      ? state.others.filter((other) => (peerOf(state, other)?.readAck ?? 0) >= oldest.context).length
      : known + Number(isFirst);
  ackBounds.set(oldest, bound);
  return bound + 1 >= state.quorum;
}

/** The first commit of the term has come: reads that waited for it begin their round. */
export function releaseEarlyReads(ctx: StepContext): void {
  const { state } = ctx;
  if (state.earlyReads.length === 0 || !hasCommittedInTerm(state)) return;
  const reads = state.earlyReads;
  state.earlyReads = [];
  let context = 0;
  for (const read of reads) context = enqueue(ctx, read.member, read.id);
  if (context > 0) broadcastHeartbeat(ctx, context);
}

export function hasCommittedInTerm(state: RaftState): boolean {
  return termAt(state, state.commit) === state.term;
}

function confirm(ctx: StepContext, read: ReadRequest): void {
  const { state } = ctx;
  const { id, index } = read;
  if (read.member === state.self) state.confirmed.push({ id, index });
  else send(ctx, read.member, { kind: 'read-index-reply', term: state.term, id, index });
}
