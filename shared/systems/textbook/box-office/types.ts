import type { Table } from '../../../base/table.ts';
import type { NodeId, Stored, Value } from '../../../sim/operation.ts';
import type { Shape } from '../../../sim/protocol.ts';
import type { Command, Effect, Entry } from '../../common/store.ts';
import type { StepContextOf } from '../../common/step-context.ts';

export type BoxOfficeKnobs = { readonly prefers: 'consistency' | 'availability' };

/** One node's copy of a key. */
export type Version = {
  /** Null: deleted. */
  readonly entry: Entry | null;
  /** Counts the changes of the key. Two sales of one generation are a double booking. */
  readonly generation: number;
  readonly at: number;
  readonly by: NodeId;
  /** The order that sold the seat; null for any other write. */
  readonly order: string | null;
};

/** A customer who waits at this node. */
export type Order = {
  /** The request's id, for the reply. */
  readonly id: number;
  readonly seat: string;
  readonly customer: Value;
  /** The nodes that hold the seat for this order, and those that cannot. */
  readonly yes: NodeId[];
  readonly no: NodeId[];
  /** The seat's owner, if one of them knows of one. */
  soldTo: Stored;
  /** The generation that a sale would have. */
  generation: number;
  waits: number;
};

/** A new version of a key, the end of an order, or both. It is sent until it is acknowledged. */
export type Update = {
  readonly kind: 'update';
  readonly number: number;
  readonly key: string;
  readonly version: Version | null;
  readonly order: string | null;
};

export type HoldAnswer = {
  readonly kind: 'answer';
  readonly seat: string;
  readonly order: string;
  readonly isHeld: boolean;
  readonly soldTo: Stored;
  readonly generation: number;
};

export type Message =
  | { readonly kind: 'hold'; readonly seat: string; readonly order: string; readonly customer: Value }
  | HoldAnswer
  | Update
  | { readonly kind: 'ack'; readonly number: number };

export type Disk = {
  readonly data: Table<Version>;
  /** By seat: the orders whose sales of the present generation this node has discarded. */
  readonly discarded: Table<string[]>;
  /** By seat: the order that it is held for. */
  readonly holds: Table<string>;
  readonly orders: Table<Order>;
  outbox: { readonly update: Update; waiting: NodeId[] }[];
  updates: number;
};

export type BoxOfficeState = {
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  readonly knobs: BoxOfficeKnobs;
  readonly disk: Disk;
  isRetrying: boolean;
};

export type BoxOfficeRequest =
  Command | { readonly kind: 'reserve'; readonly key: string; readonly value: Value };
export type BoxOfficeReply =
  Effect | { readonly kind: 'sold' } | { readonly kind: 'refused'; readonly error: string };

export interface BoxOfficeShape extends Shape {
  readonly knobs: BoxOfficeKnobs;
  readonly state: BoxOfficeState;
  readonly durable: Disk;
  readonly message: Message;
  readonly timer: 'retry' | `ask ${string}` | `decide ${string}`;
  readonly request: BoxOfficeRequest;
  readonly reply: BoxOfficeReply;
}

export type StepContext = StepContextOf<BoxOfficeShape>;
