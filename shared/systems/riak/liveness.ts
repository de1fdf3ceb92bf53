import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { close, mark, send, setTimer } from '../common/step-context.ts';
import { RECONNECT, SILENT_TICKS, TICK } from './constants.ts';
import { endCallsTo } from './calls.ts';
import { peersOf } from './membership.ts';
import { isRemovedByForce } from './ring-state.ts';
import { called, isCalled } from './roll.ts';
import type { StepContext } from './step-context.ts';
import type { Message, RiakState } from './types.ts';

/** Since when a peer is not connected that never was. */
const STRANGER = -1;

/**
 * Erlang's distribution tells who is up (kernel documentation, `net_ticktime`): all nodes are connected with each
 * other, and a connection on which nothing has come for four ticks is closed, 45 to 75 seconds after the last word. A
 * process that dies closes its connections at once. Until a silent node is given up, requests go on to wait for it.
 */
export function startLiveness(ctx: StepContext): void {
  const { state } = ctx;
  setTimer(ctx, 'tick', 1 + below(ctx.random, TICK));
  setTimer(ctx, 'reconnect', 1 + below(ctx.random >>> 8, RECONNECT));
  for (const peer of keysOf(state.down)) greet(ctx, peer);
}

export function isUp(state: RiakState, node: NodeId): boolean {
  return node === state.self || lookUp(state.down, node) === undefined;
}

export function onTick(ctx: StepContext): void {
  const { state } = ctx;
  setTimer(ctx, 'tick', TICK);
  const { heard } = state;
  state.heard = '';
  for (const peer of peersOf(state)) {
    if (!isUp(state, peer)) continue;
    const silent =
      heard === null || isCalled(heard, state.nodes.indexOf(peer))
        ? 0
        : (lookUp(state.silent, peer) ?? 0) + 1;
    if (silent === 0) delete state.silent[peer];
    else state.silent[peer] = silent;
    if (silent < SILENT_TICKS) send(ctx, peer, { kind: 'tick' });
    else {
      lose(ctx, peer);
      close(ctx, peer);
    }
  }
}

export function onReconnect(ctx: StepContext): void {
  setTimer(ctx, 'reconnect', RECONNECT);
  for (const peer of keysOf(ctx.state.down)) greet(ctx, peer);
}

/** The connection to a peer is gone. */
export function lose(ctx: StepContext, peer: NodeId): void {
  const { state } = ctx;
  if (!isUp(state, peer)) return;
  state.down[peer] = ctx.now;
  delete state.silent[peer];
  mark(ctx, 'suspect', `${state.self} has lost the connection to ${peer}`);
  endCallsTo(ctx, peer);
}

/** Somebody is a member whom this node has not known: it connects. */
export function meet(ctx: StepContext, peer: NodeId): void {
  ctx.state.down[peer] = STRANGER;
  greet(ctx, peer);
}

function greet(ctx: StepContext, peer: NodeId): void {
  const isFirst = lookUp(ctx.state.down, peer) === STRANGER;
  send(ctx, peer, isFirst ? { kind: 'hello', first: true } : { kind: 'hello' });
}

/** Somebody is no member any more. */
export function forget({ state }: StepContext, peer: NodeId): void {
  delete state.down[peer];
  delete state.silent[peer];
}

/**
 * Notes that a peer was heard, and says whether its message is to be taken. To connect takes a word in both
 * directions. A `hello` shows that the peer has lost the connection, so it is gone here, too; and what comes
 * without a connection is not heard, but a new one is tried.
 */
export function hear(ctx: StepContext, peer: NodeId, message: Message): boolean {
  const { state } = ctx;
  switch (message.kind) {
    case 'hello':
      if (message.first !== true) lose(ctx, peer);
      send(ctx, peer, { kind: 'hello-ok' });
      notifyIfRemoved(ctx, peer);
      return false;
    case 'hello-ok':
      send(ctx, peer, { kind: 'connected' });
      connect(ctx, peer);
      return false;
    case 'connected':
      connect(ctx, peer);
      return false;
    case 'tick':
      notifyIfRemoved(ctx, peer);
      break;
    default:
      break;
  }
  if (!isUp(state, peer)) {
    greet(ctx, peer);
    return false;
  }
  if (state.heard !== null) state.heard = called(state.heard, state.nodes.indexOf(peer));
  return true;
}

/**
 * A node that was removed by force takes itself for a member until it hears of it. Real ones gossip from the first
 * moment on and hear it then; here who has never heard of a change does not, and only keeps its connections.
 */
function notifyIfRemoved(ctx: StepContext, peer: NodeId): void {
  const { ring } = ctx.state.durable;
  if (ring && isRemovedByForce(ring, peer)) send(ctx, peer, { kind: 'ring', ring });
}

function connect(ctx: StepContext, peer: NodeId): void {
  const { state } = ctx;
  const since = lookUp(state.down, peer);
  if (since === undefined) return;
  delete state.down[peer];
  if (since !== STRANGER) mark(ctx, 'trust', `${state.self} is connected to ${peer} again`);
}
