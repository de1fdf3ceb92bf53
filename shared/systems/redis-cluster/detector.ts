import { below, draw } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { broadcast, ping } from './bus.ts';
import { close, save } from '../common/step-context.ts';
import { addNode, isForgotten, removeNode } from './members.ts';
import { BUS } from './streams.ts';
import {
  hasAddress,
  isMaster,
  knows,
  mark,
  memberOf,
  pongOf,
  quorumOf,
  rangesOwnedBy,
  reconfigured,
  setPong,
  votersOf,
  type StepContext,
} from './step-context.ts';
import type { Gossip, Ping, RedisState } from './types.ts';

/** A node is pinged at random once in so many ticks of the cron. */
const RANDOM_PING_TICKS = 10;
/** The number of nodes drawn, of which the one not heard of for longest is pinged. */
const RANDOM_PING_DRAWS = 5;
/**
 * A node whose process has died refuses connections, and is tried again after so long. Redis tries ten times a second,
 * which would hide everything else. Milliseconds.
 */
const RECONNECT = 1000;
/** Reports of a failure, and a failure that nobody mends, are forgotten after so many node timeouts. */
const REPORT_TIMEOUTS = 2;
/** A pong told by others may lie so far in the future: clocks differ. Milliseconds. */
const CLOCK_TOLERANCE = 500;

/** Pings whoever is due and suspects whoever does not answer (redis cluster_legacy.c, clusterCron). */
export function watchPeers(ctx: StepContext): void {
  const { state, now } = ctx;
  if (++state.ticks % RANDOM_PING_TICKS === 0) pingSomebody(ctx);
  const strangers: NodeId[] = [];
  for (const [place, node] of state.nodes.entries()) {
    if (node === state.self || !hasAddress(state, node)) continue;
    const waiting = state.pings[node];
    if (waiting === undefined) {
      const age = now - (state.pongs[place] ?? 0);
      if (age > Math.floor(state.knobs.nodeTimeout / 2)) startPing(ctx, node);
      continue;
    }
    const silence = now - Math.max(waiting.sentAt, waiting.heardAt);
    if (waiting.reconnectAt !== null) {
      if (now >= waiting.reconnectAt) reconnect(ctx, node, waiting);
    } else if (isStuck(state, node, silence, now)) {
      close(ctx, node, BUS);
      reconnect(ctx, node, waiting);
    }
    if (silence <= state.knobs.nodeTimeout) continue;
    if (waiting.isMeeting === true) strangers.push(node);
    else suspect(ctx, node);
  }
  for (const node of strangers) removeNode(ctx, node);
}

/** Something came from a node. If a connection to it had been refused, it runs again: the next try is due. */
export function heardFrom({ state, now }: StepContext, node: NodeId): void {
  const waiting = state.pings[node];
  if (waiting === undefined) return;
  waiting.heardAt = now;
  if (waiting.reconnectAt !== null) waiting.reconnectAt = now;
}

/**
 * Another ID answers at a node's address. The node is never pinged again, so unless it has failed already it never will,
 * and no replica takes over its slots (clusterProcessPacket, CLUSTER_NODE_NOADDR).
 */
export function loseAddress(ctx: StepContext, node: NodeId): void {
  const { state } = ctx;
  // A handshake expects no particular ID.
  if (!hasAddress(state, node) || state.pings[node]?.isMeeting === true) return;
  memberOf(state, node).hasNoAddress = true;
  delete state.pings[node];
  save(ctx);
  mark(ctx, 'suspect', `finds a new node at the address of ${node} and stops pinging it`);
}

/** The node has joined again. Redis would list it beside its old ID; here a machine has one entry. */
export function regainAddress(ctx: StepContext, node: NodeId): void {
  if (hasAddress(ctx.state, node)) return;
  delete memberOf(ctx.state, node).hasNoAddress;
  save(ctx);
}

/** The connection to a node has ended, and with it a ping that waits for an answer: the next one begins with another. */
export function loseConnection({ state, now }: StepContext, node: NodeId, isRefused: boolean): void {
  const waiting = state.pings[node];
  if (waiting !== undefined) waiting.reconnectAt = isRefused ? now + RECONNECT : now;
}

/** Asks a node whether it is there, and begins to wait for its answer. */
export function startPing(ctx: StepContext, node: NodeId): void {
  const { state, now } = ctx;
  state.pings[node] = { sentAt: now, reconnectAt: null, heardAt: now };
  ping(ctx, node, 'ping');
}

/** Takes a node in that this one was told to meet, and begins to make itself known to it (a handshake). */
export function startMeeting(ctx: StepContext, node: NodeId): void {
  const { state, now } = ctx;
  addNode(ctx, node);
  state.pings[node] = { sentAt: now, reconnectAt: null, heardAt: now, isMeeting: true };
  ping(ctx, node, 'meet');
}

/** A node has answered: the suspicion ends. That it failed is taken back only if nobody takes its slots. */
export function onAnswer(ctx: StepContext, node: NodeId): void {
  const { state, now } = ctx;
  setPong(state, node, now);
  delete state.pings[node];
  if (node in state.suspects) {
    delete state.suspects[node];
    ctx.isUnsettled = true;
  }
  const member = memberOf(state, node);
  if (!member.failed) return;
  const ownsSlots = isMaster(state, node) && rangesOwnedBy(state, node).length > 0;
  const age = now - (state.failures[node] ?? 0);
  if (ownsSlots && age <= REPORT_TIMEOUTS * state.knobs.nodeTimeout) return;
  member.failed = false;
  delete state.failures[node];
  reconfigured(ctx);
  mark(ctx, 'trust', `finds that ${node} has not failed after all`);
}

/**
 * Processes a node's gossip about others. Only masters' failure reports count; a healthy report from any node saves a
 * ping.
 */
export function onGossip(ctx: StepContext, from: NodeId, gossip: readonly Gossip[]): void {
  const { state, now } = ctx;
  const fromMaster = isMaster(state, from);
  for (const { node, isFailing, pongReceived } of gossip) {
    if (node === state.self) continue;
    if (!knows(state, node)) {
      // Its name is trusted at once: only an administrator has nodes meet (clusterProcessGossipSection).
      if (!isForgotten(ctx, node)) {
        addNode(ctx, node);
        startPing(ctx, node);
      }
      continue;
    }
    if (fromMaster && isFailing) {
      (state.reports[node] ??= {})[from] = now;
      failIfAgreed(ctx, node);
    } else if (fromMaster) dropReport(state, node, from);
    const isQuiet = !(node in state.pings) && !(node in state.reports);
    const isNews = pongReceived > pongOf(state, node) && pongReceived <= now + CLOCK_TOLERANCE;
    if (!isFailing && isQuiet && isNews) setPong(state, node, pongReceived);
  }
}

/** Somebody found that a majority of masters cannot reach a node. */
export function onFail(ctx: StepContext, node: NodeId): void {
  if (node === ctx.state.self || !knows(ctx.state, node) || memberOf(ctx.state, node).failed) return;
  setFailed(ctx, node);
}

function pingSomebody(ctx: StepContext): void {
  const { state, random } = ctx;
  let oldest: NodeId | null = null;
  for (let i = 0; i < RANDOM_PING_DRAWS; i++) {
    const node = state.nodes[below(draw(random, i), state.nodes.length)] ?? state.self;
    if (node === state.self || node in state.pings || !hasAddress(state, node)) continue;
    if (oldest === null || pongOf(state, node) < pongOf(state, oldest)) oldest = node;
  }
  if (oldest !== null) startPing(ctx, oldest);
}

/**
 * True if a ping has waited and nothing was heard for half a node timeout: perhaps only the connection is broken. One
 * that was made anew gets a whole node timeout.
 */
function isStuck({ knobs, connectedAt }: RedisState, node: NodeId, silence: number, now: number): boolean {
  if (silence <= Math.floor(knobs.nodeTimeout / 2)) return false;
  const connected = connectedAt[node];
  return connected === undefined || now - connected > knobs.nodeTimeout;
}

/** A new connection begins with a ping. The silence goes on counting from the first one. */
function reconnect(ctx: StepContext, node: NodeId, waiting: Ping): void {
  waiting.reconnectAt = null;
  ctx.state.connectedAt[node] = ctx.now;
  ping(ctx, node, waiting.isMeeting === true ? 'meet' : 'ping');
}

function suspect(ctx: StepContext, node: NodeId): void {
  if (node in ctx.state.suspects || memberOf(ctx.state, node).failed) return;
  ctx.state.suspects[node] = true;
  ctx.isUnsettled = true;
  // The only master needs nobody's agreement.
  if (votersOf(ctx.state).length === 1) failIfAgreed(ctx, node);
}

/** PFAIL becomes FAIL when a majority of the masters has reported it lately, this one included if it is one. */
function failIfAgreed(ctx: StepContext, node: NodeId): void {
  const { state, now } = ctx;
  if (!(node in state.suspects)) return;
  const known = lookUp(state.reports, node) ?? {};
  for (const reporter of keysOf(known)) {
    const age = now - (known[reporter] ?? 0);
    if (age > REPORT_TIMEOUTS * state.knobs.nodeTimeout) dropReport(state, node, reporter);
  }
  const reporters = keysOf(lookUp(state.reports, node) ?? {});
  const reports = reporters.length + (isMaster(state, state.self) ? 1 : 0);
  if (reports < quorumOf(state)) return;
  setFailed(ctx, node);
  mark(ctx, 'suspect', `marks ${node} as failed: ${reports} masters cannot reach it`);
  broadcast(ctx, { kind: 'fail', node });
}

function setFailed(ctx: StepContext, node: NodeId): void {
  delete ctx.state.suspects[node];
  ctx.state.failures[node] = ctx.now;
  memberOf(ctx.state, node).failed = true;
  reconfigured(ctx);
}

function dropReport(state: RedisState, node: NodeId, reporter: NodeId): void {
  const reports = lookUp(state.reports, node);
  if (reports === undefined) return;
  delete reports[reporter];
  if (keysOf(reports).length === 0) delete state.reports[node];
}

/** Everyone this node alone cannot reach, and everyone that a majority found unreachable. */
export function unreachablePeers(state: RedisState): { suspected: NodeId[]; failed: NodeId[] } {
  const others = state.nodes.filter((node) => node !== state.self);
  return {
    suspected: others.filter((node) => node in state.suspects),
    failed: others.filter((node) => memberOf(state, node).failed),
  };
}
