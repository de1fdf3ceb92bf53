import { keysOf, lookUp } from '../../../base/table.ts';
import type { NodeId, Value } from '../../../sim/operation.ts';
import { choose, reply, save, send, setTimer } from '../../common/step-context.ts';
import { ERRORS, takenBy } from './errors.ts';
import { ownerOf, publish, releaseHold, store } from './replication.ts';
import type { HoldAnswer, Order, StepContext, Version } from './types.ts';

/** How long a node collects answers before it decides, and how long a customer who is asked to wait does so. */
const ANSWER_MS = 500;
const WAIT_MS = 3000;
const WAITS_MAX = 2;

/** A customer arrives: every node is asked to hold the seat. */
export function openOrder(ctx: StepContext, id: number, seat: string, customer: Value): void {
  const { self, disk } = ctx.state;
  const name = `${self}/${id}`;
  disk.orders[name] = { id, seat, customer, yes: [], no: [], soldTo: null, generation: 0, waits: 0 };
  save(ctx);
  requestHolds(ctx, name);
}

/** Requests a hold from the nodes that have not agreed yet. */
export function requestHolds(ctx: StepContext, name: string): void {
  const { self, nodes, disk } = ctx.state;
  const order = lookUp(disk.orders, name);
  if (order === undefined) return;
  const { seat, customer } = order;
  for (const node of nodes.filter((each) => !order.yes.includes(each))) {
    if (node === self) onAnswer(ctx, self, hold(ctx, seat, name, customer));
    else send(ctx, node, { kind: 'hold', seat, order: name, customer });
  }
  setTimer(ctx, `decide ${name}`, ANSWER_MS);
}

/** A node holds a free seat for one order at a time. */
export function hold(ctx: StepContext, seat: string, order: string, customer: Value): HoldAnswer {
  const { data, holds } = ctx.state.disk;
  const version = lookUp(data, seat);
  const owner = ownerOf(version);
  const soldTo = owner === customer ? null : owner;
  const isHeld = soldTo === null && (lookUp(holds, seat) ?? order) === order;
  if (isHeld) {
    holds[seat] = order;
    save(ctx);
  }
  return { kind: 'answer', seat, order, isHeld, soldTo, generation: generationOfSale(version) };
}

export function onAnswer(ctx: StepContext, from: NodeId, answer: HoldAnswer): void {
  const order = lookUp(ctx.state.disk.orders, answer.order);
  if (order === undefined || order.yes.includes(from)) return;
  if (order.no.includes(from)) order.no.splice(order.no.indexOf(from), 1);
  (answer.isHeld ? order.yes : order.no).push(from);
  order.soldTo ??= answer.soldTo;
  order.generation = Math.max(order.generation, answer.generation);
  save(ctx);
}

/** The time for answers is up: sell, refuse, or ask again later. */
export function decideOrder(ctx: StepContext, name: string): void {
  const { nodes, knobs, disk } = ctx.state;
  const order = lookUp(disk.orders, name);
  if (order === undefined) return;
  const { id, seat, customer, yes, no, waits } = order;
  const owner = ownerOf(lookUp(disk.data, seat));
  const soldTo = (owner === customer ? null : owner) ?? order.soldTo;
  const isAgreed = 2 * yes.length > nodes.length || (knobs.prefers === 'availability' && no.length === 0);
  const option = choose(ctx, soldTo === null && isAgreed ? 'sell' : 'refuse', () => {
    const among = (some: readonly NodeId[]): NodeId[] => nodes.filter((node) => some.includes(node));
    const silent = nodes.filter((node) => !yes.includes(node) && !no.includes(node));
    return {
      kind: 'serve',
      about: `${id}/${waits}`,
      options: silent.length > 0 && waits < WAITS_MAX ? ['sell', 'refuse', 'wait'] : ['sell', 'refuse'],
      facts: { seat, customer, yes: among(yes), no: among(no), silent, soldTo, waits },
    };
  });
  if (option === 'wait') {
    order.waits++;
    save(ctx);
    setTimer(ctx, `ask ${name}`, WAIT_MS - ANSWER_MS);
  } else if (option === 'sell') sell(ctx, name, order);
  else {
    closeOrder(ctx, name, seat, null);
    const error = soldTo !== null ? takenBy(soldTo) : no.length > 0 ? ERRORS.held : ERRORS.unconfirmed;
    reply(ctx, ctx.state.self, id, { kind: 'refused', error });
  }
}

/** After a restart the customers are gone, and other nodes may still hold seats for them. */
export function abandonOrders(ctx: StepContext): void {
  const { orders } = ctx.state.disk;
  for (const name of keysOf(orders)) {
    const order = lookUp(orders, name);
    if (order !== undefined) closeOrder(ctx, name, order.seat, null);
  }
}

function sell(ctx: StepContext, name: string, { id, seat, customer, generation }: Order): void {
  const { self, disk } = ctx.state;
  const version: Version = {
    entry: { type: 'string', value: customer },
    generation: Math.max(generation, generationOfSale(lookUp(disk.data, seat))),
    at: ctx.now,
    by: self,
    order: name,
  };
  store(ctx, seat, version);
  closeOrder(ctx, name, seat, version);
  reply(ctx, self, id, { kind: 'sold' });
}

function closeOrder(ctx: StepContext, name: string, seat: string, sale: Version | null): void {
  delete ctx.state.disk.orders[name];
  releaseHold(ctx, seat, name);
  publish(ctx, seat, sale, name);
}

/** Selling a seat that is sold does not replace the first sale: the two conflict. */
function generationOfSale(version: Version | undefined): number {
  if (version === undefined) return 1;
  return version.order === null ? version.generation + 1 : version.generation;
}
