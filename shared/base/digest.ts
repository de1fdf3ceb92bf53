import { DEPTH } from './incremental.ts';
import { mix } from './random.ts';
import { unorderedKeysOf } from './table.ts';

/**
 * A 64-bit digest of plain data, as 16 hex digits. Members of an object are added, not chained, so the
 * order in which they were inserted does not matter and nothing needs sorting. It finds disagreement
 * between two folds of a recording; against forgery there is the recording's hash chain.
 */
export function digest(value: unknown): string {
  absorb(value);
  return text();
}

/** What `digest` makes. The value must stay as it is until then. */
export function* digestIncrementally(value: unknown, depth = DEPTH): Generator<void, string> {
  yield* absorbIncrementally(value, depth);
  return text();
}

function text(): string {
  return (high >>> 0).toString(16).padStart(8, '0') + (low >>> 0).toString(16).padStart(8, '0');
}

let high = 0;
let low = 0;

/** What the digests of lists and records begin with, and what sets a list apart. */
const ITEMS = 0x68bc21eb;
const LIST = 0x02e5be93;
const MEMBERS_HIGH = 0x1f83d9ab;
const MEMBERS_LOW = 0x5be0cd19;

/** Leaves the digest of `value` in `high` and `low`: two lanes without allocating a pair for every value. */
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

type Known = { readonly of: object; readonly high: number; readonly low: number };

/** The digests of frozen data: it is frozen to the bottom, so they stay right. */
const known = new WeakMap<object, Known>();

function absorbFrozen(value: object): Known {
  let found = known.get(value);
  if (found === undefined) {
    if (Array.isArray(value)) absorbArray(value);
    else absorbObject(value);
    found = { of: value, high, low };
    known.set(value, found);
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
 * The last value met at each place of an array, if it was frozen. Replicas hold the same log, entry by entry, and a
 * look at this costs far less than one at all that is known.
 */
const lastAt: (Known | undefined)[] = [];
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

/** `absorb` with pauses. Others may make digests in them, so none lies between a result and its use. */
function* absorbIncrementally(value: unknown, depth: number): Generator<void, void> {
  if (depth === 0 || typeof value !== 'object' || value === null || Object.isFrozen(value)) {
    yield;
    absorb(value);
  } else if (Array.isArray(value)) {
    let a = value.length;
    let b = ITEMS;
    for (const [i, item] of (value as readonly unknown[]).entries()) {
      // What is frozen was looked at before.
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

function absorbItem(item: unknown, place: number): void {
  if (typeof item !== 'object' || item === null || !Object.isFrozen(item)) absorb(item);
  else if (place >= LAST_AT_MAX) absorbFrozen(item);
  else lastAt[place] = absorbFrozen(item);
}

function absorbObject(value: object): void {
  const record = value as Record<string, unknown>;
  let a = MEMBERS_HIGH;
  let b = MEMBERS_LOW;
  // Order does not matter here: the members' digests are summed.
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

/** A member's digest, whose name has just been absorbed. */
function mixedHigh(member: number): number {
  return scramble(member ^ Math.imul(high, 0x9e3779b1 | 0));
}

function mixedLow(member: number): number {
  return scramble(member ^ Math.imul(low, 0x85ebca77 | 0));
}

/** `mix` as a signed number, which engines keep without a box. */
function scramble(value: number): number {
  return mix(value) | 0;
}
