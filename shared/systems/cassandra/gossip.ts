import { assert } from '../../base/assert.ts';
import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import { arrive, firstArrival, isSuspicious } from '../../data/phi-accrual.ts';
import type { NodeId } from '../../sim/operation.ts';
import { stopIfRemoved } from './administration.ts';
import { interrupt } from './connections.ts';
import { generationOf } from './heartbeats.ts';
import { dispatchHints } from './hints.ts';
import type { GossipMessage, News } from './messages.ts';
import { onContact } from './movement.ts';
import { restoreRanges } from './removal.ts';
import { forgetSilentJoiners, isTakingPart, learnStatuses, peersOf, statusesOf } from './statuses.ts';
import { mark, setTimer } from '../common/step-context.ts';
import { chance, isAlive, send, type StepContext } from './step-context.ts';
import type { CassandraState } from './types.ts';

/**
 * Membership gossip (gms/Gossiper.java): once a second a node raises its heartbeat and compares what it has heard
 * of everybody with one node that is up, now and then with one that is down and with a seed. Heartbeats travel
 * through others, so a peer is up as long as *somebody* can tell of it. It is thought down when φ of its
 * silence exceeds the threshold, and up again only when it answers an echo. Nobody votes.
 */
export function onGossip(ctx: StepContext): void {
  const { state } = ctx;
  if (!isTakingPart(state) && state.movement?.stage !== 'farewell') return;
  setTimer(ctx, 'gossip', ROUND);
  state.round++;
  const own = state.nodes.indexOf(state.self);
  state.heartbeats[own] = (state.heartbeats[own] ?? 0) + 1;
  const peers = peersOf(state);
  const down = keysOf(state.down).filter((node) => peers.includes(node));
  const up = peers.filter((node) => node !== state.self && !down.includes(node));
  const asked = up.length > 0 ? pick(ctx, up) : null;
  if (asked !== null) sendSyn(ctx, asked);
  if (below(chance(ctx), up.length + 1) < down.length) sendSyn(ctx, pick(ctx, down));
  const seeds = seedsFor(state);
  const isCovered = asked !== null && seeds.includes(asked);
  if (!isCovered && seeds.length > 0 && below(chance(ctx), peers.length) < seeds.length) {
    sendSyn(ctx, pick(ctx, seeds));
  }
  convictTheSilent(ctx);
}

/** A node that starts asks the seeds at once who there is. */
export function gossipToSeeds(ctx: StepContext): void {
  for (const seed of seedsFor(ctx.state)) sendSyn(ctx, seed);
}

export function onGossipMessage(ctx: StepContext, from: NodeId, message: GossipMessage): void {
  if (message.kind !== 'echo' && message.kind !== 'echo-ok' && message.statuses !== undefined) {
    learnStatuses(ctx, message.statuses);
    stopIfRemoved(ctx);
    restoreRanges(ctx);
  }
  switch (message.kind) {
    case 'syn':
      onSyn(ctx, from, message.heartbeats);
      return;
    case 'ack':
      learn(ctx, message.news);
      send(ctx, from, {
        kind: 'ack2',
        news: newsOf(ctx.state, message.wanted),
        ...statusesOf(ctx.state),
      });
      onContact(ctx);
      return;
    case 'ack2':
      learn(ctx, message.news);
      return;
    case 'echo':
      send(ctx, from, { kind: 'echo-ok' });
      return;
    case 'echo-ok':
      welcome(ctx, from);
  }
}

/** Milliseconds between rounds. */
export const ROUND = 1000;
/** The first nodes are everybody's seeds. */
const SEEDS = 3;

function sendSyn(ctx: StepContext, to: NodeId): void {
  send(ctx, to, { kind: 'syn', heartbeats: [...ctx.state.heartbeats], ...statusesOf(ctx.state) });
}

/** Sends at once the state that the peer lacks, and requests the state that this node lacks. */
function onSyn(ctx: StepContext, from: NodeId, heartbeats: readonly number[]): void {
  const news: [number, number][] = [];
  const wanted: number[] = [];
  ctx.state.heartbeats.forEach((heartbeat, index) => {
    const theirs = heartbeats[index] ?? 0;
    if (theirs < heartbeat) news.push([index, heartbeat]);
    else if (theirs > heartbeat) wanted.push(index);
  });
  send(ctx, from, { kind: 'ack', news, wanted, ...statusesOf(ctx.state) });
}

function newsOf({ heartbeats }: CassandraState, wanted: readonly number[]): News {
  return wanted.map((index) => [index, heartbeats[index] ?? 0] as const);
}

function learn(ctx: StepContext, news: News): void {
  const { state, now } = ctx;
  for (const [index, heartbeat] of news) {
    const node = state.nodes[index];
    const known = state.heartbeats[index] ?? 0;
    if (node === undefined || node === state.self || heartbeat <= known) continue;
    state.heartbeats[index] = heartbeat;
    const isRestart = generationOf(heartbeat) > generationOf(known);
    if (isRestart && !isAlive(state, node)) firstArrival(state.arrivals, index, state.round);
    else arrive(state.arrivals, index, state.round);
    if (isRestart) state.down[node] ??= now;
    if (!isAlive(state, node)) send(ctx, node, { kind: 'echo' });
  }
}

function welcome(ctx: StepContext, node: NodeId): void {
  const { state } = ctx;
  if (isAlive(state, node)) return;
  delete state.down[node];
  arrive(state.arrivals, state.nodes.indexOf(node), state.round);
  mark(ctx, 'trust', `${state.self}: ${node} is now UP`);
  if (lookUp(state.durable.hints, node) !== undefined) dispatchHints(ctx);
}

function convictTheSilent(ctx: StepContext): void {
  const { state, now } = ctx;
  const peers = peersOf(state);
  state.nodes.forEach((node, index) => {
    if (node === state.self || !isAlive(state, node) || !peers.includes(node)) return;
    if (!isSuspicious(state.arrivals, index, state.round, state.knobs.phiConvictThreshold)) return;
    state.down[node] = now;
    interrupt(ctx, node);
    mark(ctx, 'suspect', `${state.self}: ${node} is now DOWN`);
  });
  forgetSilentJoiners(ctx);
}

function seedsFor(state: CassandraState): NodeId[] {
  return peersOf(state)
    .slice(0, SEEDS)
    .filter((node) => node !== state.self);
}

function pick(ctx: StepContext, nodes: readonly NodeId[]): NodeId {
  const node = nodes[below(chance(ctx), nodes.length)];
  assert(node !== undefined, 'there is somebody to gossip with');
  return node;
}
