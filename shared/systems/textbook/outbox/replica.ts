import { keysOf, lookUp, selectKeys, type Table } from '../../../base/table.ts';
import { takeOnce, type Inbox } from '../../../data/inbox.ts';
import type { NodeId } from '../../../sim/operation.ts';
import type {
  StepEnvironment,
  Config,
  DataView,
  Input,
  Effects,
  Protocol,
  Shape,
} from '../../../sim/protocol.ts';
import { execute, isWrite, valueOf, type Command, type Effect, type Entry } from '../../common/store.ts';
import { describeCommand, describeStored } from '../../common/store-words.ts';
import {
  mark,
  reply,
  save,
  send,
  setTimer,
  dispatchInput,
  type Handlers,
  type StepContextOf,
} from '../../common/step-context.ts';

export interface OutboxShape extends Shape {
  readonly knobs: OutboxKnobs;
  readonly state: OutboxState;
  readonly durable: OutboxDisk;
  readonly message: OutboxMessage;
  readonly timer: 'relay';
  readonly request: Command;
  readonly reply: Effect;
}

export type OutboxKnobs = {
  /** How often the relay sends again what was not confirmed. Milliseconds. */
  readonly retryMs: number;
  /** True if events are kept in the same store, and the same write, as what they tell of. */
  readonly outbox: boolean;
  /** True if receivers know events again by their numbers. */
  readonly deduplicate: boolean;
};

export type OutboxState = {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  readonly knobs: OutboxKnobs;
  readonly disk: OutboxDisk;
  relaying: boolean;
};

export type OutboxDisk = {
  /** The name under which this disk numbers its events: a lost one must not give numbers again. */
  readonly writer: string;
  events: number;
  readonly data: Table<Entry>;
  /** By receiver: the events that it has not confirmed, oldest first. */
  readonly outbox: Table<readonly OutboxEvent[]>;
  readonly inbox: Inbox;
};

/** That something was done, as an instruction to do it, too: a like, an order, a message. */
export type OutboxEvent = { readonly writer: string; readonly number: number; readonly command: Command };

export type OutboxMessage =
  | { readonly kind: 'event'; readonly event: OutboxEvent }
  | { readonly kind: 'confirm'; readonly number: number };

type StepContext = StepContextOf<OutboxShape>;

/**
 * A transactional outbox: a change and the events that tell others of it are one write to one store. A relay sends
 * the events until they are confirmed, also after a crash; receivers know those that come twice by their numbers.
 * Each event takes effect everywhere, once; in which order, nobody says. Without the outbox an event is sent once, and
 * gone with the message; without the numbers an event whose confirmation is lost counts twice.
 */
export const outboxStore: Protocol<OutboxShape> = {
  name: 'outbox',
  // Each event stands alone, as a request does that is given up without an answer: what a cut loses is the lesson.
  channel: 'datagram',
  connections: false,
  init: ({ self, nodes, knobs, incarnation }: Config<OutboxKnobs>, durable) => {
    const writer = incarnation > 1 ? `${self}#${incarnation}` : self;
    const others = nodes.filter((node) => node !== self);
    const disk = durable ?? { writer, events: 0, data: {}, outbox: {}, inbox: {} };
    return { self, others, knobs, disk, relaying: false };
  },
  step,
  durable: ({ disk }) => disk,
  view: ({ disk }, onlyKey) => {
    const data: Table<DataView> = {};
    for (const key of selectKeys(disk.data, onlyKey)) {
      const value = valueOf(lookUp(disk.data, key));
      data[key] = { values: [value], version: `${disk.events} events of its own` };
    }
    const facts = keysOf(disk.outbox).map((peer): [string, string] => {
      return [`outbox for ${peer}`, (lookUp(disk.outbox, peer) ?? []).map(describeEvent).join(', ')];
    });
    return { role: 'replica', term: null, leader: null, data, facts };
  },
  describeMessage: (message) =>
    message.kind === 'confirm' ? `event ${message.number} taken` : describeEvent(message.event),
  describeState: ({ disk }) => {
    const data = keysOf(disk.data).map((key) => `${key}=${describeStored(valueOf(lookUp(disk.data, key)))}`);
    const waiting = keysOf(disk.outbox).map((peer) => `${(disk.outbox[peer] ?? []).length} for ${peer}`);
    return `${data.join('; ') || 'empty'}; outbox: ${waiting.join(', ') || 'empty'}`;
  },
};

const handlers: Handlers<OutboxShape, StepContext> = {
  start: keepRelaying,
  message: onMessage,
  timer: onRelayTimer,
  request: onRequest,
};

function step(state: OutboxState, input: Input<OutboxShape>, env: StepEnvironment): Effects<OutboxShape> {
  const ctx: StepContext = { now: env.now, random: env.random, state, outputs: [], saves: false };
  dispatchInput(ctx, input, handlers);
  return ctx;
}

function onRequest(ctx: StepContext, from: NodeId, id: number, command: Command): void {
  const { others, disk, knobs } = ctx.state;
  const effect = carryOut(disk, command);
  if (isWrite(command) && effect.kind === 'done') {
    const event: OutboxEvent = { writer: disk.writer, number: ++disk.events, command };
    if (knobs.outbox) for (const peer of others) disk.outbox[peer] = [...(disk.outbox[peer] ?? []), event];
    save(ctx);
    for (const peer of others) send(ctx, peer, { kind: 'event', event });
    keepRelaying(ctx);
  }
  reply(ctx, from, id, effect);
}

function onMessage(ctx: StepContext, from: NodeId, message: OutboxShape['message']): void {
  if (message.kind === 'confirm') onConfirm(ctx, from, message.number);
  else onEvent(ctx, from, message.event);
}

function onEvent(ctx: StepContext, from: NodeId, event: OutboxEvent): void {
  const { self, disk, knobs } = ctx.state;
  const isNew = takeOnce(disk.inbox, event.writer, event.number);
  if (isNew || !knobs.deduplicate) {
    carryOut(disk, event.command);
    if (!isNew) mark(ctx, 'conflict', `${self} carries out ${describeEvent(event)} again`);
    save(ctx);
  } else mark(ctx, 'repair', `${self} knows ${describeEvent(event)} already`);
  send(ctx, from, { kind: 'confirm', number: event.number });
}

function onConfirm(ctx: StepContext, from: NodeId, number: number): void {
  const { outbox } = ctx.state.disk;
  const waiting = lookUp(outbox, from);
  const left = waiting?.filter((event) => event.number !== number) ?? [];
  if (waiting === undefined || left.length === waiting.length) return;
  if (left.length > 0) outbox[from] = left;
  else delete outbox[from];
  save(ctx);
}

function onRelayTimer(ctx: StepContext, timer: OutboxShape['timer']): void {
  const { state } = ctx;
  if (timer !== 'relay' || !state.relaying) return;
  state.relaying = false;
  for (const peer of keysOf(state.disk.outbox)) {
    for (const event of lookUp(state.disk.outbox, peer) ?? []) send(ctx, peer, { kind: 'event', event });
  }
  keepRelaying(ctx);
}

function keepRelaying(ctx: StepContext): void {
  const { state } = ctx;
  if (state.relaying || keysOf(state.disk.outbox).length === 0) return;
  state.relaying = true;
  setTimer(ctx, 'relay', state.knobs.retryMs);
}

/** A command that does not go with what is under its key here changes nothing. */
function carryOut({ data }: OutboxDisk, command: Command): Effect {
  const effect = execute(data, command);
  if (effect.kind === 'error' || effect.entry === undefined) return effect;
  if (effect.entry === null) delete data[command.key];
  else data[command.key] = effect.entry;
  return effect;
}

function describeEvent({ writer, number, command }: OutboxEvent): string {
  return `event ${writer}/${number}: ${describeCommand(command)}`;
}
