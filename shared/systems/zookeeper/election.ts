import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { currentVoters, isFixed, isQuorum, isVoter, mayLead } from './configuration.ts';
import { cancelTimer, save, send, setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import { lastZxid } from './log.ts';
import type { Looking, Notification, ReceivedVote, Vote, ZabState } from './types.ts';

/** zookeeper.fastleader.minNotificationInterval, which is also the wait for a better vote, and the maximum. */
const WAIT_MIN = 200;
const WAIT_MAX = 60_000;

/** A peer's send queue holds one vote, and a newer one takes its place (QuorumCnxManager): votes of a moment are told once. */
const HAND_OVER = 1;

/** How long a server is without a leader before it serves reads alone: a tick, but two seconds at least. */
const READ_ONLY_AFTER_MIN = 2000;

/** Begins an election: the server votes for itself and tells everybody (FastLeaderElection.lookForLeader). */
export function startElection(ctx: StepContext): void {
  const { state } = ctx;
  const own = voteFor(state);
  state.round++;
  state.role = {
    kind: 'looking',
    own,
    vote: own,
    received: {},
    settled: {},
    patience: WAIT_MIN,
    finalizing: false,
    readOnly: false,
    telling: false,
  };
  const { tickTime, readOnlyMode } = state.knobs;
  if (readOnlyMode) setTimer(ctx, 'read-only', Math.max(READ_ONLY_AFTER_MIN, tickTime));
  setTimer(ctx, 'notify', WAIT_MIN);
  notifyAll(ctx, state.role);
  weigh(ctx, state.role);
}

/** The first vote of a server: for itself. */
function voteFor(state: ZabState): Vote {
  const { self, nodes, currentEpoch } = state;
  // Any vote is better.
  if (!mayLead(state, self)) return { leader: self, sid: -1, zxid: -1, epoch: -1 };
  return { leader: self, sid: nodes.indexOf(self) + 1, zxid: lastZxid(state), epoch: currentEpoch };
}

/** Nobody has said anything for a while: the vote is told again, and the next wait is twice as long. */
export function onNotifyTimer(ctx: StepContext): void {
  const { role } = ctx.state;
  if (role.kind !== 'looking') return;
  role.patience = Math.min(2 * role.patience, WAIT_MAX);
  setTimer(ctx, 'notify', role.patience);
  notifyAll(ctx, role);
}

/** The sender gets to a changed vote. Only the latest vote is announced. */
export function onAnnounceTimer(ctx: StepContext): void {
  const { role } = ctx.state;
  if (role.kind === 'looking') notifyAll(ctx, role);
}

/** No better vote came while a quorum agreed: the leader that was elected; null where that is no longer so. */
export function onFinalizeTimer(ctx: StepContext): NodeId | null {
  const { role } = ctx.state;
  if (role.kind !== 'looking' || !role.finalizing) return null;
  return conclude(ctx, role.vote);
}

/** Takes a vote. Returns the leader that is thereby found: one whom a quorum follows already. */
export function onNotification(ctx: StepContext, from: NodeId, message: Notification): NodeId | null {
  const { state } = ctx;
  const { role } = state;
  if (role.kind !== 'looking') {
    if (message.state === 'looking') notify(ctx, from, state.vote);
    return null;
  }
  const { configuration } = message;
  if (configuration !== undefined && configuration.zxid > currentVoters(state).zxid) {
    // Others vote now than this server knows: its election begins anew (FastLeaderElection.WorkerReceiver).
    state.inForce = configuration;
    save(ctx);
    startElection(ctx);
    return null;
  }
  if (!isVoter(state, from)) {
    // Its vote does not count; that it looks for a leader does.
    if (message.state === 'looking') answerLooking(ctx, role, from, message);
    return null;
  }
  setTimer(ctx, 'notify', role.patience);
  if (message.state === 'looking' && message.round < state.round) {
    answerLooking(ctx, role, from, message);
    return null;
  }
  // The sender knows a later configuration; what it has logged alone binds nobody.
  if (!isVoter(state, message.vote.leader)) return null;
  if (message.state !== 'looking') return onSettledVote(ctx, role, from, message);
  onLookingVote(ctx, role, from, message);
  return null;
}

function onLookingVote(ctx: StepContext, role: Looking, from: NodeId, message: Notification): void {
  const { state } = ctx;
  const isNewRound = message.round > state.round;
  if (isNewRound) {
    state.round = message.round;
    for (const name of keysOf(role.received)) delete role.received[name];
  }
  const standard = isNewRound ? role.own : role.vote;
  const vote = isBetter(message.vote, standard) ? message.vote : standard;
  const isNews = isNewRound || vote !== role.vote;
  if (isNews) {
    role.vote = vote;
    role.finalizing = false;
    cancelTimer(ctx, 'finalize');
    if (!role.telling) setTimer(ctx, 'tell', HAND_OVER);
    role.telling = true;
  }
  role.received[from] = { vote: message.vote, round: message.round, state: 'looking' };
  // Nobody else's vote brings this one closer to a quorum.
  if (isNews || message.vote.sid === role.vote.sid) weigh(ctx, role);
}

/** Once a quorum has this vote, only a better one is awaited. */
function weigh(ctx: StepContext, role: Looking): void {
  const { state } = ctx;
  if (role.finalizing) return;
  const proposal: ReceivedVote = { vote: role.vote, round: state.round, state: 'looking' };
  if (!isQuorum(state, (node) => node === state.self || agrees(role.received, node, proposal))) return;
  role.finalizing = true;
  setTimer(ctx, 'finalize', WAIT_MIN);
}

/** A server that has a leader. It is joined when a quorum says the same, and the leader itself does. */
function onSettledVote(ctx: StepContext, role: Looking, from: NodeId, message: Notification): NodeId | null {
  const { state } = ctx;
  const { vote, round } = message;
  const received: ReceivedVote = { vote, round, state: message.state };
  if (round === state.round) {
    role.received[from] = received;
    if (isLed(state, role.received, received)) return conclude(ctx, vote);
  }
  role.settled[from] = received;
  if (!isLed(state, role.settled, received)) return null;
  state.round = round;
  return conclude(ctx, vote);
}

function isLed(state: ZabState, votes: Table<ReceivedVote>, received: ReceivedVote): boolean {
  const { leader } = received.vote;
  if (!isQuorum(state, (node) => agrees(votes, node, received))) return false;
  return leader === state.self ? received.round === state.round : votes[leader]?.state === 'leading';
}

function agrees(votes: Table<ReceivedVote>, node: NodeId, wanted: ReceivedVote): boolean {
  const given = lookUp(votes, node);
  return given !== undefined && isSame(given, wanted);
}

/** Servers that have a leader may differ in zxid and round: they joined at different times. */
function isSame(a: ReceivedVote, b: ReceivedVote): boolean {
  if (a.vote.leader !== b.vote.leader || a.vote.epoch !== b.vote.epoch) return false;
  if (a.state !== 'looking' && b.state !== 'looking') return true;
  return a.vote.zxid === b.vote.zxid && a.round === b.round;
}

/** FastLeaderElection.totalOrderPredicate. */
function isBetter(a: Vote, b: Vote): boolean {
  if (a.epoch !== b.epoch) return a.epoch > b.epoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return a.sid > b.sid;
}

function conclude(ctx: StepContext, vote: Vote): NodeId {
  ctx.state.vote = vote;
  for (const timer of ['notify', 'tell', 'finalize', 'read-only'] as const) cancelTimer(ctx, timer);
  return vote.leader;
}

function notifyAll(ctx: StepContext, role: Looking): void {
  role.telling = false;
  const { state } = ctx;
  const { others } = state;
  const message = notificationOf(state, role.vote);
  for (const other of others) if (isVoter(state, other)) send(ctx, other, message);
}

/** Two that do not count each other's votes the same would answer each other for ever: an answer is not answered. */
function answerLooking(ctx: StepContext, role: Looking, to: NodeId, { isAnswer }: Notification): void {
  if (isAnswer !== true) notify(ctx, to, role.vote);
}

function notify(ctx: StepContext, to: NodeId, vote: Vote): void {
  const message = notificationOf(ctx.state, vote);
  send(ctx, to, isFixed(ctx.state) ? message : { ...message, isAnswer: true });
}

function notificationOf(state: ZabState, vote: Vote): Notification {
  const { round, role } = state;
  const message: Notification = { kind: 'notification', vote, round, state: role.kind };
  return isFixed(state) ? message : { ...message, configuration: currentVoters(state) };
}
