import { unreachable } from '../../base/assert.ts';
import { below } from '../../base/random.ts';
import { lookUp } from '../../base/table.ts';
import { steadyArrivals } from '../../data/phi-accrual.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { StepEnvironment, Config, Input, Effects, Protocol } from '../../sim/protocol.ts';
import { onToolRequest } from './administration.ts';
import { onMessage, settle } from './dispatch.ts';
import { connections } from './connections.ts';
import { isSerial } from './consistency.ts';
import { onIncrementTimeout, startIncrement } from './counter.ts';
import { describeMessage, describeState } from './describe.ts';
import { gossipToSeeds, onGossip, ROUND } from './gossip.ts';
import { firstHeartbeat } from './heartbeats.ts';
import { keepDispatching, onHintsTimer } from './hints.ts';
import { onLastResortTimer } from './last-resorts.ts';
import { onMovementTimer, recoverMovement } from './movement.ts';
import { onReadTimeout, onSpeculation, startRead } from './read.ts';
import { onRemovalTimer, restoreRanges } from './removal.ts';
import { onRepairTimeout, startRepair } from './repair.ts';
import { awaitCompaction, compact } from './storage.ts';
import { onTransactionTimer, startTransaction } from './transaction.ts';
import { drawRing, isServing, isTakingPart } from './statuses.ts';
import { setTimer, dispatchInput, type Handlers } from '../common/step-context.ts';
import { respond, type StepContext } from './step-context.ts';
import type { ToolRequest } from './membership.ts';
import type { CassandraKnobs, CassandraShape, CassandraState, Durable, Timer } from './types.ts';
import { view } from './view.ts';
import type { Requester } from './work.ts';
import { onWriteTimeout, startPlainWrite } from './write.ts';
import type { Request } from './requests.ts';

/**
 * Apache Cassandra 4: a ring of equal nodes, RF replicas of each key, and a consistency level for every single
 * operation. Any node coordinates. Every cell has a timestamp and the higher one wins: no versions, no siblings.
 *
 * The lesson: at ONE both sides of a partition go on and the later clock wins silently; at QUORUM a key works
 * where most of its replicas are. Which of the two it is, every statement says for itself.
 */
export const cassandra: Protocol<CassandraShape> = {
  name: 'cassandra',
  channel: 'stream',
  connections: false,
  streams: connections,
  init,
  step,
  durable: (state) => state.durable,
  view,
  describeMessage,
  describeState,
};

/**
 * A class begins with a cluster that has been running for a while: everybody is up, heartbeats come once a second.
 * A node that starts again knows the others from its disk and takes nobody to be up before having heard of them.
 */
function init(config: Config<CassandraKnobs>, durable: Durable | null): CassandraState {
  const { self, nodes, members, incarnation } = config;
  const state: CassandraState = {
    self,
    ...(members.length === nodes.length ? {} : { members }),
    nodes,
    knobs: config.knobs,
    durable: durable ?? emptyDisk(config),
    round: 0,
    heartbeats: nodes.map((node) => (node === self ? firstHeartbeat(incarnation) : 0)),
    arrivals: steadyArrivals(nodes.length),
    down: {},
    work: {},
    incarnation,
    started: 0,
    timestamp: 0,
    dispatching: false,
    compacting: false,
  };
  if (state.durable.statuses !== undefined) drawRing(state);
  return state;
}

/** A disk that was lost is replaced by one with an id of its own: its counter shard begins at nothing. */
function emptyDisk({ self, incarnation }: Config<CassandraKnobs>): Durable {
  const id = incarnation > 1 ? `${self}#${incarnation}` : self;
  return { id, rows: {}, paxos: {}, hints: {}, hinted: 0 };
}

const handlers: Handlers<CassandraShape, StepContext> = {
  start: onStart,
  message: onMessage,
  timer: onTimer,
  request: onRequest,
};

function step(
  state: CassandraState,
  input: Input<CassandraShape>,
  env: StepEnvironment,
): Effects<CassandraShape> {
  const ctx: StepContext = {
    now: env.now,
    random: env.random,
    state,
    outputs: [],
    saves: false,
    local: [],
    ended: [],
    draws: 0,
  };
  dispatchInput(ctx, input, handlers);
  settle(ctx);
  return ctx;
}

function onStart(ctx: StepContext): void {
  const { state, now } = ctx;
  recoverMovement(ctx);
  if (!isTakingPart(state)) {
    // Others may not have heard that it has left.
    if (lookUp(state.durable.statuses ?? {}, state.self) !== undefined) gossipToSeeds(ctx);
    return;
  }
  restoreRanges(ctx);
  setTimer(ctx, 'gossip', 1 + below(ctx.random, ROUND));
  if (state.incarnation > 1) {
    for (const node of state.nodes) if (node !== state.self) state.down[node] = now;
    gossipToSeeds(ctx);
  }
  keepDispatching(ctx);
  awaitCompaction(ctx);
}

function onRequest(ctx: StepContext, from: NodeId, id: number, request: Request): void {
  const requester = { kind: 'driver', id } as const;
  if ('again' in request) onToolRequest(ctx, { node: from, id }, request);
  else if (isServing(ctx.state)) onStatement(ctx, requester, request);
  else respond(ctx, requester, { kind: 'not-serving' });
}

function onStatement(ctx: StepContext, requester: Requester, request: Exclude<Request, ToolRequest>): void {
  switch (request.kind) {
    case 'read': {
      const { key, column, consistency } = request;
      if (isSerial(consistency)) {
        startTransaction(ctx, requester, { key, write: null, column, serial: consistency, commit: 'QUORUM' });
      } else startRead(ctx, requester, { key, column, readsWholeRow: false, consistency });
      return;
    }
    case 'write': {
      const { key, change, condition } = request;
      if (condition === null) startPlainWrite(ctx, requester, request);
      else {
        const column = condition.kind === 'equals' ? condition.column : null;
        const { serial, consistency: commit } = request;
        startTransaction(ctx, requester, { key, write: { change, condition }, column, serial, commit });
      }
      return;
    }
    case 'increment':
      startIncrement(ctx, requester, request);
      return;
    case 'repair':
      startRepair(ctx, requester);
      return;
    default:
      unreachable(request);
  }
}

function onTimer(ctx: StepContext, timer: Timer): void {
  if (timer === 'gossip') onGossip(ctx);
  else if (timer === 'hints') onHintsTimer(ctx);
  else if (timer === 'compaction') compact(ctx);
  else if (timer === 'movement') onMovementTimer(ctx);
  else if (timer === 'removal') onRemovalTimer(ctx);
  else if (timer === 'last-resort') onLastResortTimer(ctx);
  else if (timer.startsWith('more-')) onMore(ctx, timer.slice('more-'.length));
  else onWait(ctx, timer.slice('wait-'.length));
}

function onMore(ctx: StepContext, id: string): void {
  const work = lookUp(ctx.state.work, id);
  if (work?.kind === 'read') onSpeculation(ctx, work);
}

function onWait(ctx: StepContext, id: NodeId): void {
  const work = lookUp(ctx.state.work, id);
  if (work === undefined) return;
  switch (work.kind) {
    case 'write':
      onWriteTimeout(ctx, work);
      return;
    case 'increment':
      onIncrementTimeout(ctx, work);
      return;
    case 'read':
      onReadTimeout(ctx, work);
      return;
    case 'transaction':
      onTransactionTimer(ctx, work);
      return;
    case 'repair':
      onRepairTimeout(ctx, work);
      return;
    default:
      unreachable(work);
  }
}
