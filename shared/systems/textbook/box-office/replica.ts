import { unreachable } from '../../../base/assert.ts';
import { keysOf, lookUp, type Table } from '../../../base/table.ts';
import type { NodeId } from '../../../sim/operation.ts';
import type { DataView, Protocol, ReplicaView } from '../../../sim/protocol.ts';
import { execute } from '../../common/store.ts';
import { describeStored } from '../../common/store-words.ts';
import { reply, send, take, type Handlers } from '../../common/turn.ts';
import { onAck, onUpdate, ownerOf, publish, retry, scheduleRetry, store } from './replication.ts';
import { abandonOrders, askForHolds, decideOrder, hold, onAnswer, openOrder } from './sales.ts';
import type { BoxOfficeRequest, BoxOfficeShape, BoxOfficeState, Message, Turn } from './types.ts';

/**
 * Every node sells the same seats. It asks all nodes to hold a seat, and decides on whatever answers it has half a second
 * later. Sales and other writes reach the other nodes asynchronously.
 */
export const boxOfficeProtocol: Protocol<BoxOfficeShape> = {
  name: 'box office',
  // In order, so that a request for a hold cannot overtake its release.
  channel: 'stream',
  connections: false,
  init: ({ self, nodes, knobs }, durable) => {
    const disk = durable ?? { data: {}, discarded: {}, holds: {}, orders: {}, outbox: [], updates: 0 };
    return { self, nodes, knobs, disk, isRetrying: false };
  },
  step(state, input, { now, random, choose }) {
    const turn: Turn = { now, random, choose, state, outputs: [], saves: false };
    take(turn, input, handlers);
    return turn;
  },
  mayDecide({ disk }, input) {
    if (input.kind === 'timer') return input.timer.startsWith('decide ');
    if (input.kind !== 'message' || input.message.kind !== 'update') return false;
    return input.message.order !== null && lookUp(disk.data, input.message.key) !== undefined;
  },
  durable: ({ disk }) => disk,
  view,
  describeMessage,
  describeState: ({ disk: { data, orders } }) => {
    const values = keysOf(data).map((key) => `${key}=${describeStored(ownerOf(lookUp(data, key)))}`);
    return `${values.join('; ') || 'empty'}; customers waiting: ${keysOf(orders).length}`;
  },
};

const handlers: Handlers<BoxOfficeShape, Turn> = {
  start(turn) {
    abandonOrders(turn);
    scheduleRetry(turn);
  },
  request: onRequest,
  message: onMessage,
  timer(turn, timer) {
    const order = timer.slice(timer.indexOf(' ') + 1);
    if (timer === 'retry') retry(turn);
    else if (timer.startsWith('ask ')) askForHolds(turn, order);
    else decideOrder(turn, order);
  },
};

function onRequest(turn: Turn, from: NodeId, id: number, request: BoxOfficeRequest): void {
  const { key } = request;
  if (request.kind === 'reserve') {
    openOrder(turn, id, key, request.value);
    return;
  }
  const old = lookUp(turn.state.disk.data, key);
  const entry = old?.entry ?? null;
  const effect = execute(entry === null ? {} : { [key]: entry }, request);
  if (effect.kind === 'done' && effect.entry !== undefined) {
    const generation = (old?.generation ?? 0) + 1;
    const version = { entry: effect.entry, generation, at: turn.now, by: turn.state.self, order: null };
    store(turn, key, version);
    publish(turn, key, version, null);
  }
  reply(turn, from, id, effect);
}

function onMessage(turn: Turn, from: NodeId, message: Message): void {
  switch (message.kind) {
    case 'hold':
      send(turn, from, hold(turn, message.seat, message.order, message.customer));
      return;
    case 'answer':
      onAnswer(turn, from, message);
      return;
    case 'update':
      onUpdate(turn, from, message);
      return;
    case 'ack':
      onAck(turn, from, message.number);
      return;
    default:
      unreachable(message);
  }
}

function view({ disk }: BoxOfficeState): ReplicaView {
  const data: Table<DataView> = {};
  for (const key of keysOf(disk.data)) {
    const version = lookUp(disk.data, key);
    if (version === undefined || version.entry === null) continue;
    const how = version.order === null ? 'written' : 'sold';
    data[key] = { values: [ownerOf(version)], version: `${how} by ${version.by}` };
  }
  const held = keysOf(disk.holds);
  const facts = held.length === 0 ? [] : [['seats on hold', held.join(', ')] as const];
  return { role: 'replica', term: null, leader: null, data, facts };
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'hold':
      return `hold ${message.seat} for ${describeStored(message.customer)}?`;
    case 'answer':
      return `${message.seat} is ${message.isHeld ? 'held for you' : 'not free'}`;
    case 'update': {
      const { key, version, order } = message;
      if (version === null) return `release ${key}`;
      const value = describeStored(ownerOf(version));
      return order === null ? `set ${key}=${value}` : `${key} is sold to ${value}`;
    }
    case 'ack':
      return `update ${message.number} received`;
    default:
      return unreachable(message);
  }
}
