import { unreachable } from '../../base/assert.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { commit, propose, sync } from './broadcast.ts';
import { advance, onAckEpoch } from './discovery.ts';
import { haveQuorum } from './configuration.ts';
import {
  dropSilent,
  forget,
  halfTick,
  hear,
  isSynced,
  learnerOf,
  syncedWith,
  sendToLearner,
  sendToEach,
} from './learners.ts';
import { takeExpired, touchSession } from './sessions.ts';
import { LEARNING } from './streams.ts';
import { cancelTimer, close, setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { Leading, Learner, LearnerBody } from './types.ts';

/** Leads (Leader.lead): first a quorum agrees on an epoch, then it has the leader's history, then all is open. */
export function startLeading(ctx: StepContext): void {
  const { state } = ctx;
  const { tickTime, initLimit } = state.knobs;
  state.role = {
    kind: 'leading',
    phase: 'discovery',
    epoch: 0,
    history: state.log.length,
    learners: {},
    ticks: 0,
    halfTick: false,
    counter: 0,
    expiries: {},
    syncs: [],
  };
  setTimer(ctx, 'init', initLimit * tickTime);
  advance(ctx, state.role);
}

export function onInitTimer(ctx: StepContext): void {
  const { role } = ctx.state;
  if (role.kind !== 'leading' || role.phase === 'serve') return;
  ctx.quit = `Waiting for a quorum of followers, only synced with sids: [ ${syncedWith(ctx, role)} ]`;
}

/** Half a tick: every learner is pinged; with each whole one the leader looks whether a quorum is with it. */
export function onTick(ctx: StepContext): void {
  const { state } = ctx;
  const { role } = state;
  if (role.kind !== 'leading') return;
  setTimer(ctx, 'tick', halfTick(ctx));
  role.halfTick = !role.halfTick;
  if (!role.halfTick) {
    role.ticks++;
    dropSilent(ctx, role);
    if (!haveQuorum(state, role, isSynced)) {
      ctx.quit = `Not sufficient followers synced, only synced with sids: [ ${syncedWith(ctx, role)} ]`;
      return;
    }
    for (const session of takeExpired(role)) propose(ctx, null, { kind: 'close-session', session });
  }
  sendToEach(ctx, role, { kind: 'ping' });
}

export function onLearnerMessage(
  ctx: StepContext,
  from: NodeId,
  connection: number,
  body: LearnerBody,
): void {
  const { role } = ctx.state;
  if (role.kind !== 'leading') {
    // Nobody listens here: a connection is refused.
    if (body.kind === 'follower-info') close(ctx, from, LEARNING);
    return;
  }
  const learner = learnerOf(ctx, role, from, connection, body);
  if (learner === null) return;
  hear(ctx, role, learner);
  onLearnerBody(ctx, role, from, learner, body);
}

export function onLearnerGone(ctx: StepContext, from: NodeId, why: string): void {
  const { role } = ctx.state;
  if (role.kind === 'leading') forget(ctx, role, from, why);
}

/** Ends all connections: whoever follows learns at once that this server no longer leads. */
export function dismissLearners(ctx: StepContext, role: Leading): void {
  cancelTimer(ctx, 'tick');
  cancelTimer(ctx, 'init');
  cancelTimer(ctx, 'open');
  for (const name of keysOf(role.learners)) close(ctx, name, LEARNING);
}

function onLearnerBody(
  ctx: StepContext,
  role: Leading,
  from: NodeId,
  learner: Learner,
  body: LearnerBody,
): void {
  const { state } = ctx;
  switch (body.kind) {
    case 'follower-info':
      if (role.phase !== 'discovery')
        sendToLearner(ctx, from, learner, { kind: 'leader-info', epoch: role.epoch });
      else advance(ctx, role);
      return;
    case 'ack-epoch':
      onAckEpoch(ctx, role, from, learner, body);
      return;
    case 'ack':
      onAck(ctx, role, from, learner, body.zxid);
      return;
    case 'request':
      propose(ctx, body.transaction.origin, body.transaction.change);
      return;
    case 'sync':
      sync(ctx, from, body.connection, body.xid);
      return;
    case 'revalidate': {
      const { connection, session } = body;
      const valid = lookUp(role.expiries, session) !== undefined;
      if (valid) touchSession(state, session);
      sendToLearner(ctx, from, learner, { kind: 'revalidated', connection, session, valid });
      return;
    }
    case 'touched':
      for (const session of body.sessions) touchSession(state, session);
      return;
    default:
      unreachable(body);
  }
}

function onAck(ctx: StepContext, role: Leading, from: NodeId, learner: Learner, zxid: number): void {
  learner.acknowledged = Math.max(learner.acknowledged, zxid);
  if (learner.phase !== 'sync') {
    commit(ctx, role);
    return;
  }
  learner.phase = 'synced';
  hear(ctx, role, learner);
  if (role.phase === 'serve') {
    sendToLearner(ctx, from, learner, { kind: 'up-to-date' });
    commit(ctx, role);
  } else advance(ctx, role);
}
