import { DEPTH } from './incremental.ts';
import { mix } from './random.ts';
import { lookUp, unorderedKeysOf, type Table } from './table.ts';

/**
 * A 64-bit digest of plain data, as 16 hex digits. Property digests are summed, so key order does not matter and
 * nothing needs sorting. It detects divergence between two replays; it is the recording's hash chain that detects
 * tampering.
 */
export function digest(value: unknown): string {
  absorb(value);
  return toHex();
}

/** Incremental `digest`. The value must not change until it finishes. */
export function* digestIncrementally(value: unknown, depth = DEPTH): Generator<void, string> {
  yield* absorbIncrementally(value, depth);
  return toHex();
}

/** The sums of a table's member digests, and its digest if that has been asked for since the last change. */
type MemberSums = { high: number; low: number; hex: string | null };

const trackedTables = new WeakMap<object, MemberSums>();

/**
 * Equal to `digest(table)`, but takes constant time from the second call on. In return, the table must be changed only
 * with `setMember`, and its members never.
 */
export function trackedDigest(table: Readonly<Table<unknown>>): string {
  let sums = trackedTables.get(table);
  if (sums === undefined) {
    sums = { high: MEMBERS_HIGH, low: MEMBERS_LOW, hex: null };
    for (const key of unorderedKeysOf(table)) addMember(sums, key, table[key], 1);
    trackedTables.set(table, sums);
  }
  return (sums.hex ??= digest(table));
}

/** Changes a table whose digest may be tracked. `undefined` deletes the key. */
export function setMember<T>(table: Readonly<Table<T>>, key: string, member: T | undefined): void {
  const sums = trackedTables.get(table);
  if (sums !== undefined) {
    addMember(sums, key, lookUp(table, key), -1);
    addMember(sums, key, member, 1);
  }
  const writable: Table<T> = table;
  if (member === undefined) delete writable[key];
  else writable[key] = member;
}

function addMember(sums: MemberSums, key: string, member: unknown, sign: 1 | -1): void {
  if (member === undefined) return;
  absorb(member);
  const memberHigh = high;
  const memberLow = low;
  absorbString(key);
  sums.high = (sums.high + sign * mixedHigh(memberHigh)) | 0;
  sums.low = (sums.low + sign * mixedLow(memberLow)) | 0;
  sums.hex = null;
}

/** Replicas often ask for the same digest one after another, and formatting it is the slowest part. */
let lastHex = { high: 0, low: 0, text: '0'.repeat(16) };

function toHex(): string {
  if (lastHex.high !== high || lastHex.low !== low) {
    const text = (high >>> 0).toString(16).padStart(8, '0') + (low >>> 0).toString(16).padStart(8, '0');
    lastHex = { high, low, text };
  }
  return lastHex.text;
}

let high = 0;
let low = 0;

/** Initial values for array and record digests. `LIST` is mixed into the result for an array. */
const ITEMS = 0x68bc21eb;
const LIST = 0x02e5be93;
const MEMBERS_HIGH = 0x1f83d9ab;
const MEMBERS_LOW = 0x5be0cd19;

/** Stores the digest of `value` in `high` and `low`, to avoid allocating a pair for every value. */
function absorb(value: unknown): void {
  switch (typeof value) {
    case 'number':
      absorbNumber(value);
      return;
    case 'string':
      absorbString(value);
      return;
    case 'boolean':
      high = value ? 0x1b873593 : 0x3c6ef372;
      low = value ? 0x2545f491 : 0x4f6cdd1d;
      return;
    default:
      if (value === null || value === undefined) {
        high = 0x7f4a7c15;
        low = 0x6a09e667;
      } else if (Object.isFrozen(value)) absorbFrozen(value);
      else if (Array.isArray(value)) absorbArray(value);
      else absorbObject(value);
  }
}

type CachedDigest = { readonly of: object; readonly high: number; readonly low: number };

/** Cached digests of frozen data. It is deeply frozen, so they never go stale. */
const frozenDigests = new WeakMap<object, CachedDigest>();

function absorbFrozen(value: object): CachedDigest {
  let found = frozenDigests.get(value);
  if (found === undefined) {
    if (Array.isArray(value)) absorbArray(value);
    else absorbObject(value);
    found = { of: value, high, low };
    frozenDigests.set(value, found);
  }
  high = found.high;
  low = found.low;
  return found;
}

function absorbNumber(value: number): void {
  const upper = Math.floor(value / 0x1_0000_0000);
  high = scramble((value | 0) ^ 0x165667b1) ^ Math.imul(upper, 0x27d4eb2f);
  low = scramble((value | 0) + 0x5bd1e995) ^ Math.imul(upper, 0x85ebca6b | 0);
}

function absorbString(value: string): void {
  let a = 0x811c9dc5 | 0;
  let b = value.length;
  for (let i = 0; i < value.length; i++) {
    const code = value.charCodeAt(i);
    a = Math.imul(a ^ code, 0x01000193);
    b = Math.imul(b ^ code, 0x5bd1e995);
  }
  high = scramble(a);
  low = scramble(b ^ 0x2c1b3c6d);
}

/**
 * The last frozen value seen at each array index. Replicas hold the same log entries, and this lookup is far cheaper
 * than the WeakMap's.
 */
const lastAt: (CachedDigest | undefined)[] = [];
const LAST_AT_MAX = 100_000;

function absorbArray(value: readonly unknown[]): void {
  let a = value.length;
  let b = ITEMS;
  for (let i = 0; i < value.length; i++) {
    const item = value[i];
    const last = lastAt[i];
    if (last !== undefined && last.of === item) {
      a = scramble(a ^ last.high);
      b = scramble(b + last.low);
    } else {
      absorbItem(item, i);
      a = scramble(a ^ high);
      b = scramble(b + low);
    }
  }
  high = a ^ LIST;
  low = b;
}

/** Incremental `absorb`. Other digests overwrite `high` and `low`, so never yield between a result and its use. */
function* absorbIncrementally(value: unknown, depth: number): Generator<void, void> {
  if (depth === 0 || typeof value !== 'object' || value === null || Object.isFrozen(value)) {
    yield;
    absorb(value);
  } else if (Array.isArray(value)) {
    let a = value.length;
    let b = ITEMS;
    for (const [i, item] of (value as readonly unknown[]).entries()) {
      // Frozen items are usually cached, so they need no yield.
      if (!Object.isFrozen(item)) yield;
      absorbItem(item, i);
      a = scramble(a ^ high);
      b = scramble(b + low);
    }
    high = a ^ LIST;
    low = b;
  } else {
    let a = MEMBERS_HIGH;
    let b = MEMBERS_LOW;
    for (const key of unorderedKeysOf(value)) {
      const member = (value as Record<string, unknown>)[key];
      if (member === undefined) continue;
      yield* absorbIncrementally(member, depth - 1);
      const memberHigh = high;
      const memberLow = low;
      absorbString(key);
      a = (a + mixedHigh(memberHigh)) | 0;
      b = (b + mixedLow(memberLow)) | 0;
    }
    high = scramble(a);
    low = scramble(b);
  }
}

function absorbItem(item: unknown, index: number): void {
  if (typeof item !== 'object' || item === null || !Object.isFrozen(item)) absorb(item);
  else if (index >= LAST_AT_MAX) absorbFrozen(item);
  else lastAt[index] = absorbFrozen(item);
}

function absorbObject(value: object): void {
  const sums = trackedTables.get(value);
  if (sums !== undefined) {
    high = scramble(sums.high);
    low = scramble(sums.low);
    return;
  }
  const record = value as Record<string, unknown>;
  let a = MEMBERS_HIGH;
  let b = MEMBERS_LOW;
  // Key order does not matter: the properties' digests are summed.
  for (const key of unorderedKeysOf(record)) {
    const member = record[key];
    if (member === undefined) continue;
    absorb(member);
    const memberHigh = high;
    const memberLow = low;
    absorbString(key);
    a = (a + mixedHigh(memberHigh)) | 0;
    b = (b + mixedLow(memberLow)) | 0;
  }
  high = scramble(a);
  low = scramble(b);
}

/** Combines a property value's digest with that of its key, which must have just been absorbed. */
function mixedHigh(member: number): number {
  return scramble(member ^ Math.imul(high, 0x9e3779b1 | 0));
}

function mixedLow(member: number): number {
  return scramble(member ^ Math.imul(low, 0x85ebca77 | 0));
}

/** `mix` as a signed 32-bit integer, which JavaScript engines store unboxed. */
function scramble(value: number): number {
  return mix(value) | 0;
}
