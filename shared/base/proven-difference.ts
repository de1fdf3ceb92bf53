import {
  abbreviate,
  deltaOfItems,
  deltaOfMembers,
  difference,
  isRecord,
  KEEP,
  patch,
  expandDitto,
  type Change,
  type Delta,
} from './delta.ts';
import { equal, type Json } from './json.ts';
import { DEPTH } from './incremental.ts';
import { unorderedKeysOf } from './table.ts';

/** A delta failed verification. */
export class DeltaError extends Error {
  override readonly name = 'DeltaError';
}

/**
 * Incremental `difference` that verifies each part: `patch` must turn `before` into `after`. Neither value may change
 * until it finishes. Throws DeltaError.
 */
export function* provenDifference(before: unknown, after: unknown, depth = DEPTH): Generator<void, Delta> {
  if (before === after) return KEEP;
  if (depth > 0 && Array.isArray(before) && Array.isArray(after)) return yield* arrayDelta(before, after);
  if (depth > 0 && isRecord(before) && isRecord(after)) return yield* recordDelta(before, after, depth - 1);
  yield;
  return verifiedDelta(before, after);
}

function verifiedDelta(before: unknown, after: unknown): Delta {
  const delta = difference(before, after);
  verify(before, delta, after);
  return delta;
}

/** Deltas between frozen values. `difference` returns the same one for every replica that shares those values. */
const verified = new WeakSet<Delta>();

/** Verifies a record's changed properties one by one, so that those that replicas share are verified only once. */
function verify(before: unknown, delta: Delta, after: unknown): void {
  if ((delta.is !== 'members' && delta.is !== 'items') || verified.has(delta)) return;
  let rest = delta;
  if (delta.is === 'members' && delta.change !== undefined && isRecord(before) && isRecord(after)) {
    const change: Record<string, Delta> = {};
    for (const key of unorderedKeysOf(delta.change)) {
      verify(before[key], delta.change[key] as Delta, after[key]);
      change[key] = { is: 'value', value: after[key] as Json };
    }
    rest = { ...delta, change };
  }
  if (difference(patch(before, rest), after).is !== 'keep') fail();
  if (Object.isFrozen(after)) verified.add(delta);
}

function* arrayDelta(before: readonly unknown[], after: readonly unknown[]): Generator<void, Delta> {
  const changes: Change[] = [];
  let previous: Delta | undefined;
  let isMoved = true;
  for (let i = 0; i < Math.min(before.length, after.length); i++) {
    if (before[i] === after[i]) continue;
    const delta = verifiedDelta(before[i], after[i]);
    yield;
    if (delta.is === 'keep') continue;
    if (delta.is === 'members') isMoved = false;
    const abbreviated = abbreviate(delta, previous);
    if (!equal(expandDitto(abbreviated, previous), delta)) fail();
    changes.push([i, abbreviated]);
    previous = delta;
  }
  return deltaOfItems(before, after, changes, isMoved);
}

function* recordDelta(
  before: Record<string, unknown>,
  after: Record<string, unknown>,
  depth: number,
): Generator<void, Delta> {
  let set: Record<string, Json> | null = null;
  let change: Record<string, Delta> | null = null;
  let common = 0;
  for (const key of unorderedKeysOf(after)) {
    if (after[key] === undefined) continue;
    const known = Object.hasOwn(before, key);
    if (known) common++;
    const delta: Delta = yield* provenDifference(known ? before[key] : undefined, after[key], depth);
    if (delta.is === 'value') (set ??= {})[key] = delta.value;
    else if (delta.is !== 'keep') (change ??= {})[key] = delta;
  }
  return deltaOfMembers(before, after, common, set, change);
}

function fail(): never {
  throw new DeltaError('applying the delta does not reproduce the value');
}
