// The checker's data model: history lines as they appear in files, and the operations derived from them.

import { groupBy } from '#shared/base/group-by.ts';
import { canonical, type Json } from '#shared/base/json.ts';

/** The data types whose sequential behaviour a history can be checked against. */
export const MODELS = ['register', 'kv', 'append', 'counter', 'set', 'lock', 'bank', 'txn'] as const;
export type Model = (typeof MODELS)[number];

/** The name of a key or a client. Null if none is given, as in a history with only one. */
export type Label = string | number | null;

/** One operation as it appears in a history file. docs/reference/formats.md describes every field. */
export type HistoryLine = {
  readonly client: Label;
  readonly op: string;
  readonly key: Label;
  /** The operation's argument. `out` is its result, and `call` and `ret` are the times of its request and response. */
  readonly value: Json;
  readonly out: Json;
  readonly call: number;
  /** Null if the outcome is unknown. A failure may also leave it out. */
  readonly ret: number | null;
  /** `fail`: it definitely had no effect. `info` (Jepsen's term): its outcome is unknown. */
  readonly status: 'ok' | 'fail' | 'info';
  /** The store's own position for the operation, such as a revision. It is a hint that is verified, never trusted. */
  readonly order?: number;
  /** The store's version of the value written or read. It distinguishes writes of equal values. */
  readonly version?: string;
  /** Marks a read whose `out` lists several concurrent values instead of one. */
  readonly siblings?: true;
  /** No model applies to this key, so the line is exported but not checked. */
  readonly judged?: false;
  /** In an imported history: the reply from which we inferred `out`, although Maelstrom's checker infers nothing. */
  readonly inferredFrom?: 'key-does-not-exist' | 'precondition-failed' | 'nil';
};

/** The normalised type of an operation. prepare.ts maps the names used in files to these. */
export type OperationKind =
  | 'read'
  | 'write'
  | 'cas'
  /** Sets the value if the key is empty or already has that value: a seat, or a lock with its holder's name. */
  | 'claim'
  | 'append'
  | 'add'
  | 'remove'
  | 'contains'
  | 'increment'
  /** Subtracts from a counter, which must hold at least that amount. */
  | 'take'
  | 'acquire'
  | 'release'
  | 'transfer'
  | 'open'
  /** Reads and writes several keys atomically. */
  | 'transact';

/** A normalised operation. Operation a precedes b in real time exactly when `a.ret < b.call`. */
export type Operation = {
  readonly line: HistoryLine;
  /** Its position in the file, from 1. single-keys.ts adds a fraction for each step of a transaction. */
  readonly at: number;
  readonly kind: OperationKind;
  /** The client and the key in canonical form, for comparison. */
  readonly client: string;
  readonly key: string;
  readonly value: Json;
  readonly out: Json;
  readonly call: number;
  /** Infinity when the outcome is unknown: it may take effect at any time after its call, or never. */
  readonly ret: number;
  /** Whether descriptions must quote string values or keys, because the history has lookalikes such as 1 and "1". */
  readonly alike?: { readonly values: boolean; readonly keys: boolean };
  readonly timeFormat?: TimeFormat;
};

/** How descriptions print a time: in seconds since `origin`, which is in milliseconds. */
export type TimeFormat = { readonly origin: number; readonly decimals: number };

export type History = {
  readonly model: Model;
  /** Operations that took effect or may have, in call order. Reads without a result are omitted. */
  readonly operations: readonly Operation[];
  /** Operations that definitely had no effect. No read may return a value that only these wrote. */
  readonly failed: readonly Operation[];
  /** The number of lines or operations that it was built from. */
  readonly size: number;
};

/** What a position in a file counts: lines, or items if some line holds several operations. */
export type Unit = 'line' | 'item';

/** An invalid history. `at` is the offending line or item, from 1, or null for the whole file. */
export class HistoryError extends Error {
  override readonly name = 'HistoryError';
  readonly at: number | null;
  readonly reason: string;

  constructor(at: number | null, reason: string, unit: Unit = 'line') {
    super(at === null ? reason : `${unit} ${at}: ${reason}`);
    this.at = at;
    this.reason = reason;
  }
}

/** True if the operation returned, so that its outcome is known. */
export function hasReturned({ ret }: Operation): boolean {
  return ret !== Infinity;
}

/** True if it changes no data: it only reads, is a failed or no-op cas, or is one of `REJECTABLE_KINDS`, rejected. */
export function isReadOnly({ kind, value, out }: Operation): boolean {
  if (kind === 'read' || kind === 'contains') return true;
  if (kind === 'transact') return (value as readonly Json[]).every(isReadStep);
  if (kind === 'cas') return out === false || isNoOp(value as readonly [Json, Json]);
  return out === false && REJECTABLE_KINDS.includes(kind);
}

/** True for a transaction's read step, `["r", key, value]`. */
function isReadStep(step: Json): boolean {
  const [name] = step as readonly Json[];
  return name === 'r' || name === 'read';
}

/** True for a compare-and-set that replaces a value with itself. */
function isNoOp([from, to]: readonly [Json, Json]): boolean {
  return canonicalText(from) === canonicalText(to);
}

const REJECTABLE_KINDS: readonly OperationKind[] = ['acquire', 'release', 'transfer', 'remove'];

/** Sorts operations by call time, the order that every check expects. */
export function byCall(operations: readonly Operation[]): Operation[] {
  return [...operations].sort((a, b) => a.call - b.call || compare(a.ret, b.ret) || a.at - b.at);
}

/** Groups operations by key, in order of first appearance. */
export function byKey(operations: readonly Operation[]): Map<string, Operation[]> {
  return groupBy(operations, ({ key }) => key);
}

export function byClient(operations: readonly Operation[]): Map<string, Operation[]> {
  return groupBy(operations, ({ client }) => client);
}

/** A value's canonical form. Two values are equal exactly when these strings are. */
export function canonicalText(value: Json): string {
  return typeof value === 'number' ? String(value) : canonical(value);
}

/** Avoids subtraction, because Infinity - Infinity is NaN. */
function compare(a: number, b: number): number {
  return a === b ? 0 : a < b ? -1 : 1;
}
