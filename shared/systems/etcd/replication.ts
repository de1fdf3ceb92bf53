import { freeze } from '../../base/json.ts';
import type { NodeId } from '../../sim/operation.ts';
import { commitTo, lastIndex, lastPossibleMatch, takeEntries, termAt } from './log.ts';
import { onReadAck, releaseEarlyReads } from './read-index.ts';
import { panic } from './panic.ts';
import { ownPeer, peerOf } from './peer.ts';
import { save, send } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import type { Peer, RaftState } from './types.ts';
import { isVoter, isMember } from './voters.ts';
import { describeProposal } from './words.ts';
import type { AppendMessage, Entry, Proposal, TermMessage } from './messages.ts';

/** etcd bounds an append by bytes; entries here are small, so a count does. */
const ENTRIES_PER_APPEND = 64;
/** Entries sent ahead of the last answer, at most. */
const ENTRIES_IN_FLIGHT = 4096;
const NO_ENTRIES: readonly Entry[] = [];

/** The leader takes a proposal into its log. */
export function appendProposal(ctx: StepContext, proposal: Proposal): void {
  const { state } = ctx;
  state.log.push(freeze({ index: lastIndex(state) + 1, term: state.term, proposal }));
  save(ctx);
  broadcastAppend(ctx);
}

export function broadcastAppend(ctx: StepContext): void {
  const { state } = ctx;
  // A leader alone is a majority.
  if (state.quorum === 1) commitByCounting(ctx);
  for (const other of state.others) {
    const peer = ownPeer(state, other);
    if (peer !== undefined) sendAppend(ctx, other, peer, true);
  }
}

/** A follower's part: take over the leader's entries if the logs meet before them, else say where they may. */
export function onAppend(ctx: StepContext, from: NodeId, message: AppendMessage): void {
  const { state } = ctx;
  const { prevIndex, prevTerm, entries } = message;
  if (prevIndex < state.commit) {
    // An old append: everything up to the commit index agrees anyway.
    send(ctx, from, { kind: 'append-reply', term: state.term, index: state.commit });
    return;
  }
  if (termAt(state, prevIndex) !== prevTerm) {
    // After a wrong move by hand, committed logs can differ. Rejections and retries would then multiply without end.
    if (ctx.choose !== undefined && prevIndex === state.commit) {
      panic(`entry ${prevIndex} conflict with committed entry [committed(${state.commit})]`);
    }
    const hint = lastPossibleMatch(state, prevIndex, prevTerm);
    const hintTerm = termAt(state, hint);
    send(ctx, from, { kind: 'append-reject', term: state.term, index: prevIndex, hint, hintTerm });
    return;
  }
  takeEntries(ctx, entries);
  const index = prevIndex + entries.length;
  commitTo(ctx, Math.min(message.commit, index));
  send(ctx, from, { kind: 'append-reply', term: state.term, index });
}

export function onAppendReply(ctx: StepContext, from: NodeId, peer: Peer, index: number): void {
  peer.active = true;
  const isNews = index > peer.match || (index === peer.match && peer.mode === 'probe');
  if (!isNews) return;
  peer.match = index;
  peer.next = peer.mode === 'probe' ? index + 1 : Math.max(peer.next, index + 1);
  peer.mode = 'replicate';
  peer.paused = false;
  if (index > ctx.state.commit && mayCompleteMajority(ctx.state) && commitByCounting(ctx)) {
    releaseEarlyReads(ctx);
    broadcastAppend(ctx);
  }
  while (sendAppend(ctx, from, peer, false));
  if (from === ctx.state.transferee) hurryTransferee(ctx, from);
}

/** The node that is to lead next stands for election as soon as it has the whole log, and not before: it would lose. */
export function hurryTransferee(ctx: StepContext, transferee: NodeId): boolean {
  const { log, term } = ctx.state;
  if (peerOf(ctx.state, transferee)?.match !== log.length) return false;
  send(ctx, transferee, { kind: 'timeout-now', term });
  return true;
}

/** Goes back to where the logs may meet: at most one probe for each term in the leader's log. */
export function onAppendReject(
  ctx: StepContext,
  from: NodeId,
  peer: Peer,
  message: Extract<TermMessage, { kind: 'append-reject' }>,
): void {
  peer.active = true;
  if (peer.mode === 'replicate') {
    if (message.index <= peer.match) return;
    peer.mode = 'probe';
    peer.next = peer.match + 1;
  } else {
    // An answer to an earlier probe says nothing new.
    if (peer.next - 1 !== message.index) return;
    const hint = lastPossibleMatch(ctx.state, message.hint, message.hintTerm);
    peer.next = Math.max(Math.min(message.index, hint + 1), peer.match + 1);
  }
  peer.paused = false;
  sendAppend(ctx, from, peer, true);
}

/** Every heartbeat's answer is a chance to send again what was lost. */
export function onHeartbeatReply(ctx: StepContext, from: NodeId, peer: Peer, context: number): void {
  peer.active = true;
  peer.paused = false;
  if (peer.match < ctx.state.log.length || peer.mode === 'probe') sendAppend(ctx, from, peer, true);
  if (context > 0) onReadAck(ctx, peer, context);
}

/** Sends what a follower lacks next. False when there is nothing to send or it must wait. */
export function sendAppend(ctx: StepContext, to: NodeId, peer: Peer, evenIfEmpty: boolean): boolean {
  if (peer.paused) return false;
  const { state } = ctx;
  const isFull = peer.mode === 'replicate' && peer.next - peer.match > ENTRIES_IN_FLIGHT;
  const prevIndex = peer.next - 1;
  const hasMore = prevIndex < state.log.length && !isFull;
  if (!hasMore && !evenIfEmpty) return false;
  const entries = hasMore ? state.log.slice(prevIndex, prevIndex + ENTRIES_PER_APPEND) : NO_ENTRIES;
  const prevTerm = termAt(state, prevIndex);
  send(ctx, to, { kind: 'append', term: state.term, prevIndex, prevTerm, entries, commit: state.commit });
  if (peer.mode === 'replicate') {
    peer.next += entries.length;
    peer.paused = isFull;
  } else peer.paused = hasMore;
  return true;
}

/**
 * Commits what a majority has. Only an entry of the leader's own term may be counted; older ones are committed
 * with it. Otherwise a later leader could still overwrite what had been counted (Ongaro 2014 §3.6.2, Figure 3.7).
 */
export function commitByCounting(ctx: StepContext): boolean {
  const { state } = ctx;
  // A leader that has removed itself counts no more: it only tells what was committed before.
  if (!isMember(state) || !isNewsToMajority(state)) return false;
  const index = majorityMatch(state);
  if (index <= state.commit || termAt(state, index) !== state.term) return false;
  const from = state.commit + 1;
  commitTo(ctx, index);
  mark(ctx, 'commit', describeCommit(state, from, index));
  return true;
}

/** True if a majority's logs reach beyond the commit index. Most answers to an append come before that or after. */
function isNewsToMajority(state: RaftState): boolean {
  let ahead = 0;
  for (const other of state.others) {
    if ((peerOf(state, other)?.match ?? 0) > state.commit) ahead++;
  }
  followersAhead.set(state, ahead);
  return ahead + (state.log.length > state.commit ? 1 : 0) >= state.quorum;
}

/**
 * An upper bound on the followers whose logs reach beyond the commit index. It is no part of the state: it only skips
 * counts that must fail, which would otherwise make each write quadratic in the size of the cluster.
 */
const followersAhead = new WeakMap<RaftState, number>();

/** To be called for each reply that takes a follower beyond the commit index. */
function mayCompleteMajority(state: RaftState): boolean {
  const bound = (followersAhead.get(state) ?? state.others.length) + 1;
  followersAhead.set(state, bound);
  return bound + 1 >= state.quorum;
}

/** The highest index that a majority's logs, the leader's among them, are known to reach. */
function majorityMatch(state: RaftState): number {
  const matches = new Float64Array(state.nodes.length);
  matches[0] = state.log.length;
  state.others.forEach((other, i) => {
    // Those that do not count are behind everybody who does.
    matches[i + 1] = isVoter(state, other) ? (peerOf(state, other)?.match ?? 0) : -1;
  });
  matches.sort();
  return matches[state.nodes.length - state.quorum] ?? 0;
}

function describeCommit(state: RaftState, from: number, to: number): string {
  if (to > from) return `entries ${from} to ${to} are on a majority: committed`;
  const proposal = state.log[to - 1]?.proposal ?? null;
  return `entry ${to} (${proposal === null ? 'empty' : describeProposal(proposal)}) is on a majority: committed`;
}
