import { unreachable } from '../../base/assert.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { MOVEMENT_ERRORS } from './movement-errors.ts';
import { refuseJoin, refuseLeave, refuseStart } from './refusals.ts';
import { enter, peersOf, statusesOf, statusOf } from './statuses.ts';
import { requestRows, giveRows, streamsToJoin, streamsToLeave } from './streams.ts';
import { answerTool, endForTool, lookAgain, RING_DELAY, STREAM_TIMEOUT } from './tool.ts';
import { cancelTimer, mark, save, setTimer } from '../common/step-context.ts';
import { isAlive, send, type StepContext } from './step-context.ts';
import type { Movement, Tool } from './membership.ts';
import type { CassandraState } from './types.ts';
import type { Reply } from './requests.ts';

/**
 * A new node bootstraps, or one is decommissioned (service/StorageService.java): it says so, waits until all know,
 * and has rows moved; all writes go to the owners of both rings meanwhile. One that has left may come back as a new one.
 */
export function startMovement(ctx: StepContext, tool: Tool, kind: 'join' | 'leave'): void {
  const { state, now } = ctx;
  const refusal = kind === 'join' ? refuseStart(state) : refuseLeave(state);
  if (refusal !== null) {
    answerTool(ctx, tool, { kind: 'move-failed', class: 'fail', error: refusal });
    return;
  }
  const movement = { kind, tool, streams: { id: '', before: [], after: [], waiting: [] } };
  lookAgain(ctx, 'movement');
  answerTool(ctx, tool, { kind: 'moving' });
  if (kind === 'leave') {
    enter(ctx, 'LEAVING');
    mark(ctx, 'role', `${state.self}: LEAVING: waits until all know`);
    state.movement = { ...movement, stage: 'announce', until: now + RING_DELAY };
  } else if (statusOf(state, state.self) === 'JOINING') {
    state.movement = { ...movement, stage: 'announce', until: now };
  } else {
    restartMovement(ctx);
    state.movement = { ...movement, stage: 'contact', until: now + RING_DELAY };
    askAround(ctx);
  }
}

/** Somebody has answered a node that looks for a cluster: it knows now who is there. */
export function onContact(ctx: StepContext): void {
  const { state, now } = ctx;
  const { movement } = state;
  if (movement?.stage !== 'contact') return;
  const refusal = refuseJoin(state);
  if (refusal !== null) {
    fail(ctx, movement, refusal, 'fail');
    return;
  }
  enter(ctx, 'JOINING');
  nameDisk(ctx);
  mark(ctx, 'role', `${state.self}: JOINING: waits until all know`);
  setTimer(ctx, 'gossip', 1000);
  state.movement = { ...movement, stage: 'announce', until: now + RING_DELAY };
}

export function onMovementTimer(ctx: StepContext): void {
  const { state, now } = ctx;
  const { movement } = state;
  if (movement === undefined) return;
  lookAgain(ctx, 'movement');
  const isOver = now >= movement.until;
  switch (movement.stage) {
    case 'contact':
      if (isOver) fail(ctx, movement, MOVEMENT_ERRORS.noPeers, 'fail');
      else askAround(ctx);
      return;
    case 'announce':
      if (isOver) startStreams(ctx, movement);
      return;
    case 'stream':
      if (isOver || isBroken(state, movement)) {
        const isJoin = movement.kind === 'join';
        fail(ctx, movement, isJoin ? MOVEMENT_ERRORS.bootstrap : MOVEMENT_ERRORS.stream, 'info');
      } else stream(ctx, movement);
      return;
    case 'farewell':
      if (isOver && (isHeard(state) || now >= movement.until + STREAM_TIMEOUT)) depart(ctx, movement);
      return;
    default:
      unreachable(movement.stage);
  }
}

/** Another node has sent all that this one is to have of it, or taken all that this one gives it. */
export function onStreamed(ctx: StepContext, from: NodeId, id: string): void {
  const { movement } = ctx.state;
  if (movement?.streams.id !== id) return;
  const { streams } = movement;
  const waiting = streams.waiting.filter((node) => node !== from);
  ctx.state.movement = { ...movement, streams: { ...streams, waiting } };
  if (waiting.length === 0) complete(ctx, movement);
}

/** It is over, one way or the other. */
export function endMovement(ctx: StepContext, { tool }: Movement, reply: Reply): void {
  delete ctx.state.movement;
  cancelTimer(ctx, 'movement');
  endForTool(ctx, tool, reply);
}

/** After a restart: who was on the way in begins anew when asked, who was on the way out stays. */
export function recoverMovement(ctx: StepContext): void {
  const status = statusOf(ctx.state, ctx.state.self);
  if (status === 'JOINING') enter(ctx, 'LEFT');
  if (status === 'LEAVING') enter(ctx, 'NORMAL');
}

/** A new node has nothing, and knows nobody to be up. */
function restartMovement(ctx: StepContext): void {
  const { self, nodes, durable, down } = ctx.state;
  for (const key of keysOf(durable.rows)) delete durable.rows[key];
  for (const key of keysOf(durable.paxos)) delete durable.paxos[key];
  for (const node of nodes) if (node !== self) down[node] = ctx.now;
  save(ctx);
}

/**
 * A node that has been here before may be given an old count of its own: it counts in a shard of a new name from now
 * on.
 */
function nameDisk({ state }: StepContext): void {
  const { self, incarnation, durable } = state;
  const version = lookUp(durable.statuses ?? {}, self)?.version ?? 1;
  if (version > 1) durable.id = `${self}#${incarnation}.${version}`;
}

/** Says who this is to whoever may be there (a shadow round). */
function askAround(ctx: StepContext): void {
  const { state } = ctx;
  for (const node of peersOf(state)) {
    if (node !== state.self)
      send(ctx, node, { kind: 'syn', heartbeats: [...state.heartbeats], ...statusesOf(state) });
  }
}

/** Rows move: to the node that joins, unless somebody who gives it some is down; or from the node that leaves. */
function startStreams(ctx: StepContext, movement: Movement): void {
  const { state, now } = ctx;
  const isJoin = movement.kind === 'join';
  const streams = isJoin ? streamsToJoin(state) : streamsToLeave(state);
  const dead = streams.waiting.find((node) => !isAlive(state, node));
  if (dead !== undefined) {
    const error = isJoin ? MOVEMENT_ERRORS.sourceDown(dead) : MOVEMENT_ERRORS.stream;
    fail(ctx, movement, error, 'info');
    return;
  }
  const started: Movement = { ...movement, stage: 'stream', until: now + STREAM_TIMEOUT, streams };
  state.movement = started;
  mark(ctx, 'role', `${state.self}: ${isJoin ? 'JOINING' : 'LEAVING'}: streams rows`);
  if (streams.waiting.length === 0) complete(ctx, started);
  else stream(ctx, started);
}

/**
 * True if a node that is waited for has left meanwhile (streaming/StreamSession.java, onRemove), or is being removed:
 * that may never end, and a node that is removed although it runs drains itself (StorageService.java,
 * handleStateRemoving).
 */
function isBroken(state: CassandraState, { streams }: Movement): boolean {
  const peers = peersOf(state);
  return streams.waiting.some((node) => !peers.includes(node) || statusOf(state, node) === 'REMOVING');
}

/** Also once more: the other node may have been started anew meanwhile. */
function stream(ctx: StepContext, { kind, streams }: Movement): void {
  if (kind === 'join') requestRows(ctx, streams);
  else for (const node of streams.waiting) giveRows(ctx, node, streams, false);
}

function complete(ctx: StepContext, movement: Movement): void {
  const { state, now } = ctx;
  if (movement.kind === 'join') {
    enter(ctx, 'NORMAL');
    mark(ctx, 'role', `${state.self}: NORMAL: has joined the ring`);
    askAround(ctx);
    endMovement(ctx, movement, { kind: 'moved' });
    return;
  }
  enter(ctx, 'LEFT');
  mark(ctx, 'role', `${state.self}: LEFT: says so for half a minute`);
  askAround(ctx);
  state.movement = { ...movement, stage: 'farewell', until: now + RING_DELAY };
}

function depart(ctx: StepContext, movement: Movement): void {
  mark(ctx, 'role', `${ctx.state.self}: DECOMMISSIONED`);
  endMovement(ctx, movement, { kind: 'moved' });
}

/**
 * True if somebody has answered lately, who has heard of the departure then, or nobody is left to hear of it. The real
 * one goes in any case.
 */
function isHeard(state: CassandraState): boolean {
  const others = peersOf(state).filter((node) => node !== state.self);
  return others.length === 0 || others.some((node) => isAlive(state, node));
}

function fail(ctx: StepContext, movement: Movement, error: string, outcome: 'fail' | 'info'): void {
  endMovement(ctx, movement, { kind: 'move-failed', class: outcome, error });
}
