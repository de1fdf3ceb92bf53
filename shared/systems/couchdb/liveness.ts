import { below } from '../../base/random.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { close, mark, send, setTimer } from '../common/step-context.ts';
import { DISTRIBUTION, REPLICATION, SETUP_TIME } from './connections.ts';
import { keepersOf, membersOf } from './membership.ts';
import type { CouchState, Message, StepContext } from './types.ts';

/** A quarter of `net_ticktime`, 60 s: after four of these without a word a connection is closed. */
const TICK = 15_000;
const SILENT_TICKS = 4;
/** mem3_distribution.erl: reconnect_interval_sec, and up to a quarter more. */
const RECONNECT = 37_000;
const RECONNECT_JITTER = 9250;
/** How long an attempt to connect takes, until it has surely failed; and rexi_buffer.erl: buffer_count. */
const ATTEMPT = SETUP_TIME + 100;
const CALLS_MAX = 2000;

/**
 * Erlang's distribution tells the nodes of a cluster who is there: ticks on connections, and a connection on which
 * nothing came for four of them is closed. Until then requests go on to wait. Followed are only connections that matter
 * here, those of nodes that keep shards.
 */
export function startLiveness(ctx: StepContext): void {
  const { state } = ctx;
  if (state.knobs.mode === 'peers') return;
  setTimer(ctx, 'tick', 1 + below(ctx.random, TICK));
  setTimer(ctx, 'reconnect', 1 + below(ctx.random >>> 8, RECONNECT));
}

export function isConnected(state: CouchState, node: NodeId): boolean {
  return node === state.self || lookUp(state.lost, node) === undefined;
}

/** Sends a sign of life to everybody, and returns those who gave none for too long. */
export function onTick(ctx: StepContext): NodeId[] {
  const { state } = ctx;
  setTimer(ctx, 'tick', TICK);
  const given: NodeId[] = [];
  for (const peer of peersOf(state)) {
    if (!isConnected(state, peer)) continue;
    const silent = (lookUp(state.silent, peer) ?? 0) + 1;
    state.silent[peer] = silent;
    if (silent > SILENT_TICKS) {
      given.push(peer);
      // Shards are brought up to date on the same connection: what waits there is lost with it.
      for (const lane of [DISTRIBUTION, REPLICATION]) close(ctx, peer, lane);
    } else send(ctx, peer, { kind: 'tick' });
  }
  return given;
}

export function onReconnect(ctx: StepContext): void {
  setTimer(ctx, 'reconnect', RECONNECT + below(ctx.random, RECONNECT_JITTER));
  for (const peer of keysOf(ctx.state.lost)) send(ctx, peer, { kind: 'hello' });
}

/**
 * A message to a node that is lost waits, and each that waits is worth an attempt to connect (rexi_buffer.erl): so after a
 * heal nodes that were asked for something find each other at once.
 */
export function callLost(ctx: StepContext, nodes: readonly NodeId[]): void {
  const { state } = ctx;
  const lost = nodes.filter((node) => !isConnected(state, node));
  if (lost.length === 0) return;
  const calls = (state.calls ??= {});
  if (keysOf(calls).length === 0) setTimer(ctx, 'call', ATTEMPT);
  for (const node of lost) {
    const waiting = lookUp(calls, node) ?? 0;
    calls[node] = Math.min(waiting + 1, CALLS_MAX);
    if (waiting === 0) send(ctx, node, { kind: 'hello' });
  }
}

/** An attempt has taken its time: whoever is still lost is called again, for the next message that waits. */
export function onCallTimer(ctx: StepContext): void {
  const { calls = {} } = ctx.state;
  for (const node of keysOf(calls)) {
    const waiting = (lookUp(calls, node) ?? 0) - 1;
    if (waiting <= 0 || isConnected(ctx.state, node)) delete calls[node];
    else {
      calls[node] = waiting;
      send(ctx, node, { kind: 'hello' });
    }
  }
  if (keysOf(calls).length > 0) setTimer(ctx, 'call', ATTEMPT);
}

export function disconnect(ctx: StepContext, peer: NodeId): void {
  const { state } = ctx;
  state.lost[peer] = true;
  delete state.silent[peer];
  mark(ctx, 'suspect', `${state.self} has lost the connection to ${peer}`);
}

/** What a message reveals about the connection that it arrived on. `again`: the peer lost it and has reconnected. */
export type Heard = 'word' | 'connected' | 'again' | 'nothing';

/**
 * To connect takes a word in both directions; what comes without a connection is not taken. A peer that says hello to
 * one who is connected may have said so just before it was, too: only when it answers that it is connected now, had it
 * lost the connection. Taking every hello for a loss, two that greet each other at once would do so for ever.
 */
export function hear(ctx: StepContext, peer: NodeId, message: Message): Heard {
  const { state } = ctx;
  switch (message.kind) {
    case 'hello':
      send(ctx, peer, { kind: 'hello-ok' });
      return 'nothing';
    case 'hello-ok':
      if (isConnected(state, peer)) return 'nothing';
      send(ctx, peer, { kind: 'connected' });
      return connect(ctx, peer);
    case 'connected':
      return isConnected(state, peer) ? 'again' : connect(ctx, peer);
    default:
      if (isConnected(state, peer)) {
        delete state.silent[peer];
        return 'word';
      }
      send(ctx, peer, { kind: 'hello' });
      return 'nothing';
  }
}

/** From here on the peer is there. */
export function connect(ctx: StepContext, peer: NodeId): 'connected' {
  const { state } = ctx;
  delete state.lost[peer];
  mark(ctx, 'trust', `${state.self} is connected to ${peer} again`);
  return 'connected';
}

/** A node that has left, and keeps nothing any more, needs no connection. */
export function forgetStrangers({ state }: StepContext): void {
  if (state.durable.cluster === undefined) return;
  const peers = peersOf(state);
  for (const peer of keysOf(state.lost)) if (!peers.includes(peer)) delete state.lost[peer];
}

/** Where members come and go all connections matter: by them the nodes hear of it. */
function peersOf(state: CouchState): readonly NodeId[] {
  const [keepers, members] = [keepersOf(state), membersOf(state)];
  if (state.durable.cluster !== undefined) {
    return state.nodes.filter((node) => {
      return node !== state.self && (members.includes(node) || keepers.includes(node));
    });
  }
  return (keepers.includes(state.self) ? members : keepers).filter((node) => node !== state.self);
}
