import { unreachable } from '../../base/assert.ts';
import type { NodeId } from '../../sim/operation.ts';
import { admit, applyUpTo, completeRequest } from './clients.ts';
import { append, lastZxid, takeHistory } from './log.ts';
import { LEARNING } from './streams.ts';
import { cancelTimer, close, save, send, setTimer } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import type { Following, LeaderBody, LearnerBody } from './types.ts';
import { makeZxid } from './zxid.ts';

/** Learner.connectToLeader: how often a leader that does not listen yet is tried, and every how many milliseconds. */
const ATTEMPTS_MAX = 5;
const RETRY_AFTER = 100;

/** Ids of connections and sessions carry the incarnation, so that a restart uses none again. */
const IDS_PER_INCARNATION = 1_000_000;

/** Follows an elected leader: connects, takes over its history, then logs and acknowledges what it proposes. */
export function startFollowing(ctx: StepContext, leader: NodeId): void {
  ctx.state.role = {
    kind: 'following',
    leader,
    connection: null,
    attempts: 0,
    phase: 'connect',
    history: 0,
    touched: [],
  };
  connect(ctx);
}

/** Opens a connection, at first or again. */
export function connect(ctx: StepContext): void {
  const { state } = ctx;
  const { role } = state;
  if (role.kind !== 'following' || role.phase !== 'connect') return;
  role.attempts++;
  role.connection = state.incarnation * IDS_PER_INCARNATION + ++state.opened;
  listen(ctx, role);
  sendToLeader(ctx, role, { kind: 'follower-info', acceptedEpoch: state.acceptedEpoch });
}

/** The leader's process or connection is gone, or does not take ours yet. */
export function onLeaderGone(ctx: StepContext): void {
  const { role } = ctx.state;
  if (role.kind !== 'following') return;
  role.connection = null;
  if (role.phase === 'connect' && role.attempts < ATTEMPTS_MAX) setTimer(ctx, 'connect', RETRY_AFTER);
  else ctx.quit = `the connection to ${role.leader} is closed`;
}

/** Nothing was heard from the leader within its limit. */
export function onSilence(ctx: StepContext): void {
  const { role } = ctx.state;
  if (role.kind === 'following') ctx.quit = `${role.leader} is silent`;
}

/** Ends the connection on this side: the leader hears of it as soon as the link lets it. */
export function leaveLeader(ctx: StepContext, role: Following): void {
  cancelTimer(ctx, 'silence');
  cancelTimer(ctx, 'connect');
  if (role.connection !== null) close(ctx, role.leader, LEARNING);
}

export function onLeaderMessage(ctx: StepContext, from: NodeId, connection: number, body: LeaderBody): void {
  const { role } = ctx.state;
  if (role.kind !== 'following' || role.leader !== from || role.connection !== connection) return;
  onLeaderBody(ctx, role, body);
  listen(ctx, role);
}

export function sendToLeader(ctx: StepContext, role: Following, body: LearnerBody): void {
  const { leader, connection } = role;
  if (connection !== null) send(ctx, leader, { kind: 'to-leader', connection, body });
}

function onLeaderBody(ctx: StepContext, role: Following, body: LeaderBody): void {
  const { state } = ctx;
  switch (body.kind) {
    case 'leader-info':
      onLeaderInfo(ctx, role, body.epoch);
      return;
    case 'new-leader':
      takeHistory(ctx, body);
      state.currentEpoch = body.epoch;
      state.vote = { ...state.vote, epoch: body.epoch };
      role.phase = 'wait';
      role.history = lastZxid(state);
      sendToLeader(ctx, role, { kind: 'ack', zxid: makeZxid(body.epoch, 0) });
      return;
    case 'up-to-date':
      role.phase = 'serve';
      applyUpTo(ctx, role.history);
      mark(ctx, 'role', `${state.self} follows ${role.leader} in epoch ${state.currentEpoch}`);
      return;
    case 'proposal':
      append(ctx, body.transaction);
      sendToLeader(ctx, role, { kind: 'ack', zxid: body.transaction.zxid });
      return;
    case 'commit':
      applyUpTo(ctx, body.zxid);
      return;
    case 'synced':
      completeRequest(ctx, body.connection, body.xid, { kind: 'synced' });
      return;
    case 'revalidated':
      admit(ctx, body.connection, body.session, body.valid);
      return;
    case 'ping':
      sendToLeader(ctx, role, { kind: 'touched', sessions: role.touched });
      role.touched = [];
      return;
    default:
      unreachable(body);
  }
}

function onLeaderInfo(ctx: StepContext, role: Following, epoch: number): void {
  const { state } = ctx;
  if (epoch < state.acceptedEpoch) {
    ctx.quit = `epoch ${epoch} of ${role.leader} is older than ${state.acceptedEpoch}, which was accepted`;
    return;
  }
  const isNew = epoch > state.acceptedEpoch;
  if (isNew) {
    state.acceptedEpoch = epoch;
    save(ctx);
  }
  role.phase = 'sync';
  sendToLeader(ctx, role, {
    kind: 'ack-epoch',
    currentEpoch: isNew ? state.currentEpoch : null,
    zxid: lastZxid(state),
  });
}

/** The socket's timeout begins anew: initLimit until the history is there, then syncLimit. */
function listen(ctx: StepContext, role: Following): void {
  if (ctx.quit !== null) return;
  const { tickTime, initLimit, syncLimit } = ctx.state.knobs;
  const ticks = role.phase === 'connect' || role.phase === 'sync' ? initLimit : syncLimit;
  setTimer(ctx, 'silence', ticks * tickTime);
}
