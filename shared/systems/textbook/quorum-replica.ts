import { keysOf, lookUp, selectKeys, type Table } from '../../base/table.ts';
import type { NodeId, Stored } from '../../sim/operation.ts';
import type {
  StepEnvironment,
  Config,
  DataView,
  Input,
  Effects,
  Protocol,
  Shape,
} from '../../sim/protocol.ts';
import { reply, save, dispatchInput, type StepContextOf } from '../common/step-context.ts';
import { describeStored } from './edit.ts';

type StepContext = StepContextOf<QuorumStoreShape>;

export interface QuorumStoreShape extends Shape {
  readonly knobs: QuorumStoreKnobs;
  readonly state: QuorumStoreState;
  readonly durable: Table<VersionedValue>;
  readonly message: never;
  readonly timer: never;
  readonly request: StoreRequest;
  readonly reply: StoreReply;
}

export type QuorumStoreKnobs = {
  readonly replicationFactor: number;
  readonly timeoutMs: number;
  /**
   * The one that numbers versions: the writer, one above the highest that a majority tells it; or each node for itself.
   */
  readonly versions: 'writer' | 'node';
};

export type QuorumStoreState = { readonly data: Table<VersionedValue>; readonly self: NodeId };

export type VersionedValue = { readonly value: Stored; readonly version: Version };

/** Ties of writers that were given the same number are decided by name. */
export type Version = { readonly number: number; readonly writer: NodeId };

export type StoreRequest =
  | { readonly kind: 'read'; readonly key: string }
  /** `version` null: the node numbers the write itself. */
  | {
      readonly kind: 'write';
      readonly key: string;
      readonly value: Stored;
      readonly version: Version | null;
    };

export type StoreReply =
  | { readonly kind: 'value'; readonly held: VersionedValue | null }
  | { readonly kind: 'written'; readonly version: Version };

/**
 * One node of the textbook's CP store: it keeps a value with a version for each key and talks to clients only. The
 * algorithm is all in the client. The textbook gives no way for nodes to catch up with each other: one that has missed
 * a write lacks it until the key is written again.
 */
export const quorumStore: Protocol<QuorumStoreShape> = {
  name: 'textbook quorum',
  channel: 'stream',
  connections: false,
  // Nodes have nothing to say to each other.
  streams: { lanes: 0, lane: () => null },
  init: ({ self }: Config<QuorumStoreKnobs>, durable) => ({ self, data: durable ?? {} }),
  step,
  durable: ({ data }) => data,
  view: ({ data }, onlyKey) => {
    const shown: Table<DataView> = {};
    for (const key of selectKeys(data, onlyKey)) {
      const held = lookUp(data, key);
      if (held === undefined || held.value === null) continue;
      const [id, author] = [describeVersion(held.version), held.version.writer];
      shown[key] = {
        values: [held.value],
        version: id,
        ...(author === '' ? {} : { versions: [{ id, author }] }),
      };
    }
    return { role: 'replica', term: null, leader: null, data: shown, facts: [] };
  },
  describeMessage: () => 'nothing',
  describeState: ({ data }) =>
    keysOf(data)
      .map((key) => describeHeld(key, lookUp(data, key) ?? null))
      .join('; ') || 'empty',
};

/** True if `a` is the later version. */
export function isLater(a: Version, b: Version): boolean {
  return a.number !== b.number ? a.number > b.number : a.writer > b.writer;
}

export function describeVersion({ number, writer }: Version): string {
  return writer === '' ? String(number) : `${number} by ${writer}`;
}

export function describeHeld(key: string, held: VersionedValue | null): string {
  return held === null
    ? `${key}=nothing`
    : `${key}=${describeStored(held.value)} (version ${describeVersion(held.version)})`;
}

function step(
  state: QuorumStoreState,
  input: Input<QuorumStoreShape>,
  env: StepEnvironment,
): Effects<QuorumStoreShape> {
  const ctx: StepContext = { now: env.now, random: env.random, state, outputs: [], saves: false };
  dispatchInput(ctx, input, { request: onRequest });
  return ctx;
}

function onRequest(ctx: StepContext, from: NodeId, id: number, request: StoreRequest): void {
  const { data } = ctx.state;
  const held = lookUp(data, request.key) ?? null;
  if (request.kind === 'read') {
    reply(ctx, from, id, { kind: 'value', held });
    return;
  }
  const version = request.version ?? { number: (held?.version.number ?? 0) + 1, writer: '' };
  if (held === null || isLater(version, held.version)) {
    data[request.key] = { value: request.value, version };
    save(ctx);
  }
  reply(ctx, from, id, { kind: 'written', version });
}
