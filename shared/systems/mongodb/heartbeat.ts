import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../sim/operation.ts';
import { learnCommit } from './commit.ts';
import { COMMANDS } from './connections.ts';
import { comparePlaces, placeOf, type ConfigPlace, type ReplicaSet } from './config.ts';
import { hearPrimary } from './election-timer.ts';
import type { Message } from './messages.ts';
import { compare, knownPlace, lastOf, placeAt } from './oplog.ts';
import { close, setTimer } from '../common/step-context.ts';
import { mark, send, type StepContext } from './step-context.ts';
import type { MemberState, Peer } from './types.ts';

type Heartbeat = Extract<Message, { kind: 'heartbeat' }>;
type HeartbeatReply = Extract<Message, { kind: 'heartbeat-reply' }>;

/** settings.heartbeatIntervalMillis and heartbeatTimeoutSecs. */
const INTERVAL_MS = 2000;
const TIMEOUT_MS = 10_000;
/**
 * After how long without an answer a new connection is tried. Real members have several in the making, and hear each other
 * within a second or so of a heal (test/measured/mongodb). The longest pause leaves room for the answer of a slow link.
 */
const RETRY_AT_MS = [1000, 2000, 3000, 4000, 8000];

/** Sent two seconds after the member's last reply, or sooner if the election timeout is short. */
export function sendHeartbeat(ctx: StepContext, to: NodeId): void {
  const peer = peerOf(ctx.state, to);
  if (peer.unanswered === null) {
    peer.unanswered = 0;
    peer.askedAt = ctx.now;
  }
  send(ctx, to, { kind: 'heartbeat', primary: ctx.state.primary, ...configIn(ctx.state) });
  setTimer(ctx, `heartbeat-${to}`, intervalOf(ctx.state));
}

/**
 * Time for the next heartbeat, unless the last one is still under way. It fails after ten seconds, and takes the connection
 * with it. True: whatever else waited for the connection has to be said again.
 */
export function onHeartbeatTimer(ctx: StepContext, to: NodeId): boolean {
  const { state } = ctx;
  const peer = state.peers[to];
  if (peer === undefined) return false;
  const interval = intervalOf(state);
  peer.silence += interval;
  if (peer.unanswered === null) {
    sendHeartbeat(ctx, to);
    return false;
  }
  const before = peer.unanswered;
  peer.unanswered += interval;
  if (peer.unanswered >= TIMEOUT_MS) {
    close(ctx, to, COMMANDS);
    lose(ctx, to, 'it has not answered for 10 seconds');
    setTimer(ctx, `heartbeat-${to}`, interval);
    return true;
  }
  const isRetried = RETRY_AT_MS.some((at) => before < at && at <= before + interval);
  if (peer.up || !isRetried) {
    setTimer(ctx, `heartbeat-${to}`, interval);
    return false;
  }
  close(ctx, to, COMMANDS);
  sendHeartbeat(ctx, to);
  return true;
}

/** The member has closed a connection. A heartbeat that was under way is sent again at once, within its ten seconds. */
export function onCommandsClosed(ctx: StepContext, from: NodeId): void {
  const { peers } = ctx.state;
  if (peers[from] !== undefined && peers[from].unanswered !== null) sendHeartbeat(ctx, from);
}

export function onHeartbeat(ctx: StepContext, from: NodeId, message: Heartbeat): void {
  const { state } = ctx;
  const { primary } = message;
  answer(ctx, from, message);
  if (message.config !== undefined) peerOf(state, from).config = message.config;
  // It has a newer configuration: to be asked for.
  if (isNewer(message.config, state)) sendHeartbeat(ctx, from);
  // It is back: no need to wait for the next heartbeat to know more.
  if (!peerOf(state, from).up) askAtOnce(ctx, from);
  // Nor to hear of another primary from itself, or that it has begun to write: there is something to pull.
  if (primary !== null && (primary !== state.primary || isNewHere(state, primary))) askAtOnce(ctx, primary);
}

/** Somebody who is no member here asks, or answers: one of the two has a newer configuration, and the other gets it. */
export function onStranger(ctx: StepContext, from: NodeId, message: Message): ReplicaSet | null {
  const { state } = ctx;
  if (message.kind === 'heartbeat-reply') return message.set ?? null;
  if (message.kind !== 'heartbeat') return null;
  answer(ctx, from, message);
  if (isNewer(message.config, state))
    send(ctx, from, { kind: 'heartbeat', primary: null, ...configIn(state) });
  return null;
}

export function onHeartbeatReply(ctx: StepContext, from: NodeId, message: HeartbeatReply): void {
  const { state } = ctx;
  takeNews(ctx, from, message);
  setTimer(ctx, `heartbeat-${from}`, intervalOf(state));
  if (message.role === 'primary' && message.term === state.term) hearPrimary(ctx, from);
  else if (state.primary === from) state.primary = null;
  learnCommit(ctx, message.commit);
}

/** The member's process died, or it has not answered for too long. */
export function lose(ctx: StepContext, node: NodeId, why: string): void {
  const { state } = ctx;
  const peer = state.peers[node];
  if (peer === undefined) return;
  peer.unanswered = null;
  peer.updated = true;
  if (state.primary === node) state.primary = null;
  if (!peer.up) return;
  peer.up = false;
  mark(ctx, 'suspect', `${state.self} takes ${node} for down: ${why}`);
}

function answer(ctx: StepContext, to: NodeId, { config }: Heartbeat): void {
  const { state } = ctx;
  const { set } = state;
  // A member that tells of no configuration has the first one.
  const lacks = set.place !== undefined && (config === undefined || comparePlaces(config, set.place) < 0);
  send(ctx, to, {
    kind: 'heartbeat-reply',
    role: state.role,
    last: lastOf(state),
    commit: placeAt(state, state.commit),
    ...configIn(state),
    ...(lacks ? { set } : {}),
  });
}

/** True if nothing is known yet that this primary has written in its term. */
function isNewHere(state: MemberState, primary: NodeId): boolean {
  return primary !== state.self && knownPlace(state, primary).term < state.term;
}

function configIn({ set }: MemberState): { config?: ConfigPlace } {
  return set.place === undefined ? {} : { config: set.place };
}

function isNewer(config: ConfigPlace | undefined, state: MemberState): boolean {
  return config !== undefined && comparePlaces(config, placeOf(state)) > 0;
}

function askAtOnce(ctx: StepContext, node: NodeId): void {
  if (ctx.state.peers[node]?.unanswered === null) sendHeartbeat(ctx, node);
}

function takeNews(ctx: StepContext, from: NodeId, message: HeartbeatReply): void {
  const { state } = ctx;
  const peer = peerOf(state, from);
  if (peer.unanswered !== null) {
    // The clock may have been set in between.
    const roundTrip = Math.max(0, ctx.now - peer.askedAt);
    peer.ping = peer.ping === null ? roundTrip : Math.floor((4 * peer.ping + roundTrip) / 5);
  }
  if (!peer.up && peer.role !== null) mark(ctx, 'trust', `${state.self} hears ${from} again`);
  peer.up = true;
  peer.updated = true;
  peer.unanswered = null;
  peer.silence = 0;
  peer.role = message.role;
  if (message.config !== undefined) peer.config = message.config;
  // Entries that were rolled back are gone; otherwise this may be older than what came by way of others.
  if (message.role === 'rollback' || compare(message.last, peer.at) > 0) {
    peer.at = message.last;
    // It counts for a primary. Others report what they hear from those who pull through them.
    if (state.role === 'primary') ctx.moved = true;
  }
  delete state.avoided[from];
}

function intervalOf(state: MemberState): number {
  return Math.min(INTERVAL_MS, Math.floor(state.knobs.electionTimeoutMillis / 2));
}

function peerOf(state: MemberState, node: NodeId): Peer {
  const peer = state.peers[node];
  assert(peer !== undefined, `${state.self} hears of ${node}, which is no other member`);
  return peer;
}
