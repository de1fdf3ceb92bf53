import { unreachable } from '../../base/assert.ts';
import { below } from '../../base/random.ts';
import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { StepEnvironment, Config, Input, Effects, Protocol } from '../../sim/protocol.ts';
import { send, setTimer, dispatchInput, type Handlers } from '../common/step-context.ts';
import { onAdminRequest, onCall, onCalled } from './administration.ts';
import { onCallTimeout } from './calls.ts';
import { streams } from './connections.ts';
import { EXCHANGE } from './constants.ts';
import { describeMessage, describeState } from './describe.ts';
import { CONNECTION_REFUSED } from './errors.ts';
import { onExchange, onLeaves, onTree } from './exchange.ts';
import { onForward, onForwardTimeout, onOutcome, onTaken, routePut } from './forward.ts';
import { onGetTimeout, onGot, startGet } from './get.ts';
import { onGossip, onRing, startGossip } from './gossip.ts';
import { onHandoff, onHandoffCheck, onHandoffOk } from './handoff.ts';
import { hear, isUp, lose, onReconnect, onTick, startLiveness } from './liveness.ts';
import { isSpare, nextOwnerOf, peersOf } from './membership.ts';
import { onPutOk, onPutTimeout } from './put.ts';
import { hasTransfers } from './transfer.ts';
import { respond, type StepContext } from './step-context.ts';
import type {
  Durable,
  GetMessage,
  Message,
  PutMessage,
  RiakKnobs,
  RiakShape,
  RiakState,
  Request,
  Timer,
} from './types.ts';
import { view } from './view.ts';
import { absorb, carryOut, fallbacks, watchFallbacks } from './vnode.ts';

/**
 * Riak KV: Dynamo's ideas with virtual nodes. Facts: basho/riak_kv and riak_core source, basho_docs 2.2.3.
 *
 * The lesson: quorums count vnodes, not machines, so every side of a partition goes on, down to a single node;
 * what becomes of the conflict is the bucket's setting: siblings, the later clock, or a data type that merges.
 */
export const riakReplica: Protocol<RiakShape> = {
  name: 'riak',
  channel: 'stream',
  connections: true,
  streams,
  init,
  step,
  durable: (state) => state.durable,
  view,
  describeMessage,
  describeState,
};

/** More than a node begins between two crashes. */
const WORK_PER_START = 1_000_000;

/** A cluster that is founded is connected; a node that comes back first has to connect. */
function init(config: Config<RiakKnobs>, durable: Durable | null): RiakState {
  const { self, nodes, members, incarnation } = config;
  const { antiEntropy, ...knobs } = config.knobs;
  const state: RiakState = {
    self,
    nodes,
    ...(members.length === nodes.length ? {} : { members }),
    knobs,
    ...(antiEntropy === 'passive' ? { isPassive: true } : {}),
    durable: durable ?? emptyDisk(config),
    work: {},
    started: WORK_PER_START * Math.max(0, incarnation - 1),
    down: {},
    heard: null,
    silent: {},
    idle: {},
    handingOff: false,
  };
  if (incarnation > 1) for (const peer of peersOf(state)) state.down[peer] = 0;
  return state;
}

/** A disk that was lost counts under a name of its own, `n1#2`: what the old one had numbered is known to others. */
function emptyDisk({ self, incarnation }: Config<RiakKnobs>): Durable {
  return { writer: incarnation > 1 ? `${self}#${incarnation}` : self, epochs: {}, vnodes: {} };
}

const handlers: Handlers<RiakShape, StepContext> = {
  start: onStart,
  message: hearOut,
  timer: onTimer,
  request: onRequest,
  disconnected: lose,
  closed: lose,
};

function step(state: RiakState, input: Input<RiakShape>, env: StepEnvironment): Effects<RiakShape> {
  const ctx: StepContext = { now: env.now, random: env.random, state, outputs: [], saves: false };
  dispatchInput(ctx, input, handlers);
  return ctx;
}

function onStart(ctx: StepContext): void {
  const { state, random } = ctx;
  startLiveness(ctx);
  if (!state.isPassive) setTimer(ctx, 'exchange', 1 + below(random >>> 4, EXCHANGE));
  if (fallbacks(state).length > 0 || hasTransfers(state)) watchFallbacks(ctx);
  startGossip(ctx);
}

function onRequest(ctx: StepContext, node: NodeId, id: number, request: Request): void {
  const requester = { kind: 'driver', node, id, doubtful: false } as const;
  if (request.kind !== 'get' && request.kind !== 'put') onAdminRequest(ctx, requester, request);
  else if (isSpare(ctx.state)) respond(ctx, requester, CONNECTION_REFUSED);
  else if (request.kind === 'get') startGet(ctx, requester, request);
  else routePut(ctx, requester, request);
}

function onTimer(ctx: StepContext, timer: Timer): void {
  switch (timer) {
    case 'tick':
      onTick(ctx);
      return;
    case 'reconnect':
      onReconnect(ctx);
      return;
    case 'handoff':
      onHandoffCheck(ctx);
      return;
    case 'exchange':
      onExchange(ctx);
      return;
    case 'gossip':
      onGossip(ctx);
      return;
    default:
      onTimeout(ctx, timer.slice('wait-'.length));
  }
}

function onTimeout(ctx: StepContext, id: string): void {
  const work = lookUp(ctx.state.work, id);
  if (work === undefined) return;
  switch (work.kind) {
    case 'put':
      onPutTimeout(ctx, work);
      return;
    case 'get':
      onGetTimeout(ctx, work);
      return;
    case 'forward':
      onForwardTimeout(ctx, work);
      return;
    case 'call':
      onCallTimeout(ctx, work);
      return;
    default:
      unreachable(work);
  }
}

/**
 * Rings and what administrators call for are heard from anybody, because Erlang connects two nodes for a message;
 * a machine where Riak does not run hears nothing else.
 */
function hearOut(ctx: StepContext, from: NodeId, message: Message): void {
  const isOpen = message.kind === 'ring' || message.kind === 'call' || message.kind === 'called';
  const wasUp = isUp(ctx.state, from);
  if (isOpen) onMessage(ctx, from, message);
  const hasMet = wasUp && !isUp(ctx.state, from);
  if (hasMet || isSpare(ctx.state)) return;
  if (hear(ctx, from, message) && !isOpen) onMessage(ctx, from, message);
}

function onMessage(ctx: StepContext, from: NodeId, message: Message): void {
  switch (message.kind) {
    case 'put':
    case 'get': {
      const next = nextOwnerOf(ctx.state, message.partition);
      if (next === undefined) onCommand(ctx, from, message);
      else send(ctx, next, { kind: 'passed', asker: from, message });
      return;
    }
    case 'passed':
      onCommand(ctx, message.asker, message.message);
      return;
    case 'repair':
      absorb(ctx, message.partition, message.key, message.entry);
      return;
    case 'forward':
      onForward(ctx, from, message.id, message.put);
      return;
    case 'put-ok':
    case 'got':
    case 'taken':
    case 'outcome':
    case 'called':
      onAnswer(ctx, from, message);
      return;
    case 'handoff':
      onHandoff(ctx, from, message.partition, message.entries);
      return;
    case 'handoff-ok':
      onHandoffOk(ctx, from, message.partition, message.labels);
      return;
    case 'tree':
      onTree(ctx, from, message.yours, message.mine, message.level, message.hashes);
      return;
    case 'leaves':
      onLeaves(ctx, from, message.yours, message.mine, message.buckets, message.entries, message.answer);
      return;
    case 'ring':
      onRing(ctx, from, message.ring);
      return;
    case 'call':
      onCall(ctx, from, message.id, message.call);
      return;
    case 'tick':
    case 'hello':
    case 'hello-ok':
    case 'connected':
      return;
    default:
      unreachable(message);
  }
}

/** A vnode of this node is asked to store or to read; whoever asked may be this node, when it was passed on. */
function onCommand(ctx: StepContext, requester: NodeId, message: PutMessage | GetMessage): void {
  const answer = carryOut(ctx, message);
  if (requester === ctx.state.self) onAnswer(ctx, requester, answer);
  else send(ctx, requester, answer);
}

type Answer = Extract<Message, { kind: 'put-ok' | 'got' | 'taken' | 'outcome' | 'called' }>;

/** Answers to work that has ended, or that was begun before a crash, find nothing. */
function onAnswer(ctx: StepContext, from: NodeId, answer: Answer): void {
  const work = lookUp(ctx.state.work, answer.id);
  if (answer.kind === 'put-ok' && work?.kind === 'put') onPutOk(ctx, answer.partition, work);
  if (answer.kind === 'got' && work?.kind === 'get') onGot(ctx, answer.partition, work, answer.entry);
  if (answer.kind === 'taken' && work?.kind === 'forward') onTaken(ctx, from, work);
  if (answer.kind === 'called' && work?.kind === 'call') onCalled(ctx, work, answer.reply);
  if (answer.kind === 'outcome' && work?.kind === 'forward') onOutcome(ctx, from, work, answer.reply);
}
