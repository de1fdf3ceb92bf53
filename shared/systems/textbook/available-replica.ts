import { digest } from '../../base/digest.ts';
import type { Json } from '../../base/json.ts';
import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId, Stored } from '../../sim/operation.ts';
import type { Config, DataView, Protocol, Shape } from '../../sim/protocol.ts';
import {
  close,
  mark,
  reply,
  save,
  send,
  setTimer,
  dispatchInput,
  type Handlers,
  type StepContextOf,
} from '../common/step-context.ts';
import { applyEdit, describeEdit, describeStored, type Edit } from './edit.ts';

/** How a store that always answers deals with conflicting writes: by timestamps, or by vector clocks. */
export type MeetingRules<Held extends Json> = {
  readonly name: string;
  /** The data under a key after a write at this node; `null` value: deleted. */
  write(held: Held | null, value: Stored, node: NodeId, clock: Clock): Held;
  /** Copies of two nodes meet. The first itself when the second tells nothing new. */
  merge(held: Held, arrived: Held): Held;
  /** The values that a reader gets: one, or siblings. */
  valuesIn(held: Held): readonly Stored[];
  describe(held: Held): string;
  /** Only where timestamps decide. */
  timestampOf?(held: Held): number;
  /** The words for two copies that met and of which neither was the later one; null when that was not so. */
  conflictIn(before: Held, arrived: Held, after: Held): string | null;
};

/** The time at the node, and whether it goes on from later times that the node has seen (a hybrid logical clock). */
export type Clock = { readonly now: number; readonly isHybrid: boolean };

export interface AvailableShape<Held extends Json> extends Shape {
  readonly knobs: AvailableKnobs;
  readonly state: AvailableState<Held>;
  readonly durable: AvailableDisk<Held>;
  readonly message: AvailableMessage<Held>;
  readonly timer: 'retry';
  readonly request: AvailableRequest;
  readonly reply: AvailableReply;
}

export type AvailableKnobs = { readonly retryMs: number; readonly clock?: 'wall' | 'hybrid' };

export type AvailableState<Held extends Json> = {
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  readonly knobs: Pick<AvailableKnobs, 'retryMs'>;
  /** Absent unless clocks are hybrid. */
  readonly isHybrid?: true;
  readonly disk: AvailableDisk<Held>;
  /** True while the timer for another try runs: only while somebody owes an answer. */
  retrying: boolean;
};

export type AvailableDisk<Held extends Json> = {
  /** The name under which this disk writes: a lost one must not number its writes again. */
  readonly writer: string;
  readonly data: Table<Held>;
  /** The replication queue: of each other node the keys that it has not confirmed yet. */
  readonly owed: Table<Table<true>>;
};

export type AvailableMessage<Held extends Json> =
  | { readonly kind: 'replicate'; readonly key: string; readonly held: Held }
  | { readonly kind: 'confirm'; readonly key: string; readonly label: string };

export type AvailableRequest =
  | { readonly kind: 'read'; readonly key: string }
  | { readonly kind: 'edit'; readonly key: string; readonly edit: Edit };

export type AvailableReply = { readonly values: readonly Stored[]; readonly version: string | null };

type StepContext<Held extends Json> = StepContextOf<AvailableShape<Held>>;

/**
 * The AP store of introductions to the CAP theorem: every node has everything, writes to itself, says yes, and tells
 * the others afterwards, again and again until they have it. `rules` say what happens when two copies meet.
 */
export function availableStore<Held extends Json>(rules: MeetingRules<Held>): Protocol<AvailableShape<Held>> {
  const handlers: Handlers<AvailableShape<Held>, StepContext<Held>> = {
    start: keepTrying,
    message: (ctx, from, message) => {
      if (message.kind === 'confirm') onConfirm(ctx, from, message.key, message.label);
      else onReplicate(rules, ctx, from, message.key, message.held);
    },
    timer: (ctx, timer) => {
      if (timer === 'retry') onRetry(ctx);
    },
    request: (ctx, from, id, request) => onRequest(rules, ctx, from, id, request),
  };
  return {
    name: rules.name,
    channel: 'stream',
    connections: false,
    streams: { lanes: 1, lane: () => 0 },
    init: ({ self, nodes, knobs, incarnation }: Config<AvailableKnobs>, durable) => {
      const writer = incarnation > 1 ? `${self}#${incarnation}` : self;
      const disk = durable ?? { writer, data: {}, owed: {} };
      const { clock, ...rest } = knobs;
      const hybrid = clock === 'hybrid' ? ({ isHybrid: true } as const) : {};
      return { self, nodes, knobs: rest, ...hybrid, disk, retrying: false };
    },
    step: (state, input, env) => {
      const ctx: StepContext<Held> = { now: env.now, random: env.random, state, outputs: [], saves: false };
      dispatchInput(ctx, input, handlers);
      return ctx;
    },
    durable: ({ disk }) => disk,
    view: ({ disk }) => {
      const data: Table<DataView> = {};
      for (const key of keysOf(disk.data)) {
        const held = lookUp(disk.data, key);
        const values = held === undefined ? [] : rules.valuesIn(held);
        if (held === undefined || values.length === 0) continue;
        const timestamp = rules.timestampOf?.(held);
        data[key] = {
          values,
          version: rules.describe(held),
          ...(timestamp === undefined ? {} : { timestamp }),
        };
      }
      const facts = keysOf(disk.owed).map((peer): [string, string] => {
        return [`not confirmed by ${peer}`, keysOf(lookUp(disk.owed, peer) ?? {}).join(', ')];
      });
      return { role: 'replica', term: null, leader: null, data, facts };
    },
    describeMessage: (message) =>
      message.kind === 'confirm' ? `has ${message.key}` : describeHeld(rules, message.key, message.held),
    describeState: ({ disk }) =>
      keysOf(disk.data)
        .flatMap((key) => {
          const held = lookUp(disk.data, key);
          return held === undefined ? [] : [describeHeld(rules, key, held)];
        })
        .join('; ') || 'empty',
  };
}

export function describeAvailableRequest(request: AvailableRequest): string {
  return request.kind === 'read' ? `read ${request.key}` : describeEdit(request.key, request.edit);
}

export function describeAvailableReply({ values, version }: AvailableReply): string {
  const text = values.map(describeStored).join(' | ') || 'nothing';
  return version === null ? text : `${text} (${version})`;
}

function onRequest<Held extends Json>(
  rules: MeetingRules<Held>,
  ctx: StepContext<Held>,
  from: NodeId,
  id: number,
  request: AvailableRequest,
): void {
  const { self, nodes, disk } = ctx.state;
  const { key } = request;
  if (request.kind === 'edit') {
    const before = lookUp(disk.data, key) ?? null;
    const value = applyEdit(before === null ? [] : rules.valuesIn(before), request.edit);
    const clock = { now: ctx.now, isHybrid: ctx.state.isHybrid === true };
    const held = rules.write(before, value, disk.writer, clock);
    disk.data[key] = held;
    for (const peer of nodes) if (peer !== self) (disk.owed[peer] ??= {})[key] = true;
    save(ctx);
    for (const peer of nodes) if (peer !== self) send(ctx, peer, { kind: 'replicate', key, held });
    keepTrying(ctx);
  }
  const held = lookUp(disk.data, key);
  const found = held === undefined ? null : { values: rules.valuesIn(held), version: rules.describe(held) };
  reply(ctx, from, id, found ?? { values: [], version: null });
}

function onReplicate<Held extends Json>(
  rules: MeetingRules<Held>,
  ctx: StepContext<Held>,
  from: NodeId,
  key: string,
  arrived: Held,
): void {
  const { self, disk } = ctx.state;
  const before = lookUp(disk.data, key);
  const after = before === undefined ? arrived : rules.merge(before, arrived);
  if (after !== before) {
    disk.data[key] = after;
    save(ctx);
  }
  const conflict = before === undefined ? null : rules.conflictIn(before, arrived, after);
  if (conflict !== null) mark(ctx, 'conflict', `${self}: ${key}: ${conflict}`);
  send(ctx, from, { kind: 'confirm', key, label: digest(arrived) });
}

/** A peer has a key, unless it was written again meanwhile. */
function onConfirm<Held extends Json>(
  ctx: StepContext<Held>,
  from: NodeId,
  key: string,
  label: string,
): void {
  const { data, owed } = ctx.state.disk;
  const keys = lookUp(owed, from);
  const held = lookUp(data, key);
  if (keys === undefined || lookUp(keys, key) === undefined || digest(held) !== label) return;
  delete keys[key];
  if (keysOf(keys).length === 0) delete owed[from];
  save(ctx);
}

function onRetry<Held extends Json>(ctx: StepContext<Held>): void {
  const { state } = ctx;
  if (!state.retrying) return;
  state.retrying = false;
  for (const peer of keysOf(state.disk.owed)) {
    // What was not confirmed in time has failed, and its connection with it: a new one works as soon as the link does.
    close(ctx, peer);
    for (const key of keysOf(lookUp(state.disk.owed, peer) ?? {})) {
      const held = lookUp(state.disk.data, key);
      if (held !== undefined) send(ctx, peer, { kind: 'replicate', key, held });
    }
  }
  keepTrying(ctx);
}

function keepTrying<Held extends Json>(ctx: StepContext<Held>): void {
  const { state } = ctx;
  if (state.retrying || keysOf(state.disk.owed).length === 0) return;
  state.retrying = true;
  setTimer(ctx, 'retry', state.knobs.retryMs);
}

function describeHeld<Held extends Json>(rules: MeetingRules<Held>, key: string, held: Held): string {
  const values = rules.valuesIn(held).map(describeStored).join(' | ') || 'deleted';
  return `${key}=${values} (${rules.describe(held)})`;
}
