import { unreachable } from '../../../base/assert.ts';
import { keysOf } from '../../../base/table.ts';
import type { NodeId } from '../../../sim/operation.ts';
import type { StepEnvironment, Config, Input, Effects, Protocol } from '../../../sim/protocol.ts';
import { describeMessage, describeState, view } from './describe.ts';
import { beat, follow, lags, onCatchUp, onCopy, onStand, onVote, onWatch, watch } from './roles.ts';
import { save, send, dispatchInput, type Handlers } from '../../common/step-context.ts';
import { isPrimary, mark, put, sameTerm, type StepContext } from './step-context.ts';
import type { Durable, Message, PrimaryKnobs, PrimaryShape, PrimaryState, Timer } from './types.ts';
import { onPrepare, onPrepared, onPrepareTimeout, onRequest } from './writes.ts';

/**
 * One primary and its replicas, as in the textbook's bank: the primary prepares a write at its replicas, commits
 * when enough have promised, and gives up otherwise. The lesson: safety takes three things together, promises of
 * enough replicas, a majority's choice of the one with the most data, and epochs that fence off the old primary.
 * Each can be left out.
 */
export const primary: Protocol<PrimaryShape> = {
  name: 'primary',
  channel: 'stream',
  connections: true,
  streams: { lanes: 1, lane: () => 0, repeats },
  init: (config, durable) => init(config, config.nodes, durable),
  step,
  durable: (state) => state.durable,
  view,
  describeMessage,
  describeState,
};

/** A single copy at the first node, which all others ask. */
export const single: Protocol<PrimaryShape> = {
  ...primary,
  name: 'single',
  init: (config, durable) => {
    const knobs: PrimaryKnobs = {
      mode: 'asynchronous',
      acks: 0,
      failover: 'manual',
      majority: true,
      heartbeat: 200,
      failoverAfter: 5000,
      prepareTimeout: 1000,
    };
    return init({ ...config, knobs }, config.nodes.slice(0, 1), durable);
  },
};

function init(
  { self, nodes, knobs }: Config<PrimaryKnobs>,
  holders: readonly NodeId[],
  durable: Durable | null,
): PrimaryState {
  const term = { epoch: 1, primary: nodes[0] ?? self };
  return {
    self,
    nodes,
    holders,
    knobs,
    durable: durable ?? {
      term,
      votedEpoch: 1,
      history: term,
      changes: 0,
      latest: 0,
      begun: 0,
      data: {},
      prepared: {},
    },
    heardAt: 0,
    replicas: {},
    pending: {},
    votes: null,
  };
}

/** The last sign of life is enough. */
function repeats({ kind }: Message, earlier: Message): boolean {
  return kind === earlier.kind && (kind === 'heartbeat' || kind === 'heartbeat-ok' || kind === 'catch-up');
}

const handlers: Handlers<PrimaryShape, StepContext> = {
  start,
  message: onMessage,
  timer: onTimer,
  request: onRequest,
  disconnected: ({ state }, from) => delete state.replicas[from],
};

function step(state: PrimaryState, input: Input<PrimaryShape>, env: StepEnvironment): Effects<PrimaryShape> {
  const ctx: StepContext = { now: env.now, random: env.random, state, outputs: [], saves: false };
  dispatchInput(ctx, input, handlers);
  return ctx;
}

function start(ctx: StepContext): void {
  const { state, now } = ctx;
  state.heardAt = now;
  if (!isPrimary(state)) {
    watch(ctx);
    return;
  }
  for (const node of state.holders) if (node !== state.self) state.replicas[node] = now;
  if (state.holders.length > 1) mark(ctx, 'leader', 'is the primary');
  beat(ctx);
}

function onTimer(ctx: StepContext, timer: Timer): void {
  if (timer === 'heartbeat') {
    if (isPrimary(ctx.state)) beat(ctx);
  } else if (timer === 'watch') onWatch(ctx);
  else if (timer.startsWith('prepare-')) onPrepareTimeout(ctx, Number(timer.slice('prepare-'.length)));
}

function onMessage(ctx: StepContext, from: NodeId, message: Message): void {
  if (message.kind === 'stand') onStand(ctx, from, message);
  else if (message.kind === 'vote') onVote(ctx, from, message.epoch);
  else if (message.kind === 'catch-up') {
    if (isPrimary(ctx.state)) onCatchUp(ctx, from);
  } else if (message.kind === 'heartbeat-ok' || message.kind === 'prepared') onAnswer(ctx, from, message);
  else onOrder(ctx, from, message);
}

/** A replica answers its primary; or says, to one that was replaced, in which term. */
function onAnswer(
  ctx: StepContext,
  from: NodeId,
  message: Message & { kind: 'heartbeat-ok' | 'prepared' },
): void {
  const { state } = ctx;
  follow(ctx, message.term);
  if (!isPrimary(state) || !sameTerm(message.term, state.durable.term)) return;
  state.replicas[from] = ctx.now;
  if (message.kind === 'prepared') onPrepared(ctx, from, message.id);
}

/** Takes a message that only a primary sends. One that was replaced is told so, and not obeyed. */
function onOrder(
  ctx: StepContext,
  from: NodeId,
  message: Message & { kind: 'heartbeat' | 'prepare' | 'abort' | 'commit' | 'copy' },
): void {
  const { state } = ctx;
  const { durable } = state;
  follow(ctx, message.term);
  if (!sameTerm(message.term, durable.term)) {
    send(ctx, from, { kind: 'heartbeat-ok', term: durable.term });
    return;
  }
  state.heardAt = ctx.now;
  if (!state.holders.includes(state.self)) return;
  switch (message.kind) {
    case 'heartbeat':
      watch(ctx);
      send(ctx, from, { kind: 'heartbeat-ok', term: durable.term });
      if (lags(state, message.term, message.changes) || durable.latest < message.begun)
        send(ctx, from, { kind: 'catch-up' });
      else forgetPromises(ctx, message.pending);
      return;
    case 'prepare':
      // A candidate is measured by its latest promise alone, so none may be missing before it.
      if (!sameTerm(durable.history, message.term) || durable.latest < message.id - 1)
        send(ctx, from, { kind: 'catch-up' });
      else onPrepare(ctx, from, message);
      return;
    case 'abort':
      delete durable.prepared[String(message.id)];
      save(ctx);
      return;
    case 'commit':
      if (lags(state, message.term, message.changes - 1)) send(ctx, from, { kind: 'catch-up' });
      else if (durable.changes === message.changes - 1) {
        delete durable.prepared[String(message.id)];
        put(ctx, message.key, message.entry);
      }
      return;
    case 'copy':
      onCopy(ctx, from, message);
      return;
    default:
      unreachable(message);
  }
}

/** Writes that the primary no longer waits for were given up: it has said so, or crashed. */
function forgetPromises(ctx: StepContext, pending: readonly number[]): void {
  const { prepared } = ctx.state.durable;
  for (const id of keysOf(prepared)) {
    if (pending.includes(Number(id))) continue;
    delete prepared[id];
    save(ctx);
  }
}
