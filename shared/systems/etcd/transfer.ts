import type { NodeId } from '../../sim/operation.ts';
import { ownPeer } from './peer.ts';
import { hurryTransferee, sendAppend } from './replication.ts';
import { reply } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import { votersOf } from './voters.ts';

/**
 * `etcdctl move-leader`, which only the leader takes (etcdserver: maintenance.go and server.go, MoveLeader). It has no
 * limit of its own to how long that may take: it waits as long as its client does, also after the transfer was given up,
 * and nobody is left to hear that "leader transfer took too long".
 */
export function onMoveLeader(ctx: StepContext, to: NodeId, request: number, node: NodeId): void {
  const { state } = ctx;
  const refuse = (error: string): void =>
    reply(ctx, to, request, { kind: 'error', code: 'failed-precondition', error });
  if (state.role !== 'leader') refuse('etcdserver: not leader');
  else if (!votersOf(state).includes(node)) refuse('etcdserver: bad leader transferee');
  else {
    startTransfer(ctx, node);
    (state.moves ??= []).push({ to, request, node });
    reportMoved(ctx);
  }
}

/** The server checks once per tick whether the transferee has become leader. */
export function reportMoved(ctx: StepContext): void {
  const { state } = ctx;
  if (state.moves === undefined) return;
  const waiting = state.moves.filter(({ node }) => node !== state.leader);
  for (const { to, request, node } of state.moves)
    if (node === state.leader) reply(ctx, to, request, { kind: 'moved', leader: node });
  if (waiting.length === 0) delete state.moves;
  else state.moves = waiting;
}

/** An election timeout has passed, and this node leads still: it takes proposals again (raft.go, abortLeaderTransfer). */
export function giveUpTransfer(ctx: StepContext): void {
  const { state } = ctx;
  if (state.transferee === undefined) return;
  mark(ctx, 'role', `${state.self} leads on: ${state.transferee} has not taken over in time`);
  delete state.transferee;
}

/**
 * The leader hands over (Ongaro 2014 §3.10; raft.go, MsgTransferLeader): it takes no proposals any more, sends the other what
 * that lacks, and has it stand for election at once. Leadership itself is won by votes, as ever, so nothing is at risk.
 */
function startTransfer(ctx: StepContext, node: NodeId): void {
  const { state } = ctx;
  if (state.transferee === node) return;
  delete state.transferee;
  const peer = ownPeer(state, node);
  if (peer === undefined) return;
  state.transferee = node;
  // From now on it has a whole election timeout.
  state.elapsed = 0;
  mark(ctx, 'role', `${state.self} hands over to ${node}`);
  if (hurryTransferee(ctx, node)) return;
  peer.paused = false;
  sendAppend(ctx, node, peer, true);
}
