import { clone, equal, type Json } from './json.ts';
import { copyOf, lookUp, unorderedKeysOf } from './table.ts';

/**
 * The difference between two plain values, as plain data. Successive checkpoints are similar: a log grows at its end
 * and a few numbers change. `keep` means no difference.
 */
export type Delta =
  | { readonly is: 'keep' }
  | { readonly is: 'value'; readonly value: Json }
  | {
      readonly is: 'members';
      /** Properties that were added or replaced. */
      readonly set?: { readonly [key: string]: Json };
      readonly change?: { readonly [key: string]: Delta };
      readonly drop?: readonly string[];
    }
  | {
      readonly is: 'items';
      /** The new length. Items beyond the old length are in `tail`. */
      readonly length: number;
      readonly change?: readonly Change[];
      readonly tail?: readonly Json[];
    }
  /** Inside an array item's change: the same as the previous item's change at this path. Replicas change alike. */
  | { readonly is: 'ditto' };

export type Change = readonly [index: number, delta: Delta];

export const KEEP: Delta = { is: 'keep' };
const DITTO: Delta = { is: 'ditto' };

/** The delta that turns `before` into `after`. New parts are cloned, so the caller may mutate `after` later. */
export function difference(before: unknown, after: unknown): Delta {
  if (before === after) return KEEP;
  if (Array.isArray(before) && Array.isArray(after)) return differenceOfArrays(before, after);
  if (!isRecord(before) || !isRecord(after)) {
    return equal(before, after) ? KEEP : { is: 'value', value: clone(after as Json) };
  }
  if (!Object.isFrozen(after) || !Object.isFrozen(before)) return differenceOfRecords(before, after);
  let deltas = frozenDeltas.get(before);
  if (deltas === undefined) frozenDeltas.set(before, (deltas = new WeakMap()));
  let delta = deltas.get(after);
  if (delta === undefined) deltas.set(after, (delta = differenceOfRecords(before, after)));
  return delta;
}

/** Many replicas share one frozen table, which is compared only once. */
const frozenDeltas = new WeakMap<object, WeakMap<object, Delta>>();

/** A patch that has been applied. */
type Patched = { readonly before: unknown; readonly delta: Delta; readonly after: unknown };

/**
 * Applies a delta without modifying either argument; unchanged parts are shared with `before`. Throws RangeError if the
 * delta is malformed or does not fit, as can happen with a damaged or hostile file.
 */
export function patch(before: unknown, delta: Delta): unknown {
  return patchWithNeighbour(before, delta, undefined);
}

/** `neighbour`: the patch at this path in the previous array item. What the two shared and change alike stays shared. */
function patchWithNeighbour(before: unknown, delta: Delta, neighbour: Patched | undefined): unknown {
  if (!isRecord(delta)) throw new RangeError('invalid delta: expected an object');
  if (neighbour?.delta === delta && neighbour.before === before) return neighbour.after;
  switch (delta.is) {
    case 'keep':
      return before;
    case 'value':
      if (delta.value === undefined) throw new RangeError('invalid delta: the value is missing');
      return delta.value;
    case 'members':
      return changeMembers(before, delta, neighbour);
    case 'items':
      return changeItems(before, delta);
    case 'ditto':
      throw new RangeError('invalid delta: there is no previous change to repeat');
    default:
      throw new RangeError('invalid delta: unknown kind');
  }
}

function changeMembers(
  before: unknown,
  delta: Delta & { is: 'members' },
  neighbour: Patched | undefined,
): unknown {
  const { set = {}, change: changes = {}, drop = [] } = delta;
  if (!isRecord(before)) throw new RangeError('invalid delta: the target is not an object');
  if (!isRecord(set) || !isRecord(changes) || !Array.isArray(drop)) {
    throw new RangeError('invalid delta: malformed set, change or drop');
  }
  const after = copyOf(before);
  for (const key of drop) {
    if (typeof key !== 'string') throw new RangeError('invalid delta: a dropped key is not a string');
    delete after[key];
  }
  for (const key of unorderedKeysOf(set)) after[checkKey(key)] = set[key];
  // Preserve sharing: consecutive properties with the same frozen value and delta get the same result.
  const last = { before: undefined as unknown, delta: undefined as unknown, after: undefined as unknown };
  for (const key of unorderedKeysOf(changes)) {
    const oldValue = lookUp(before, key);
    const delta = changes[key] as Delta;
    if (last.before !== oldValue || last.delta !== delta || !Object.isFrozen(oldValue)) {
      last.after = patchWithNeighbour(oldValue, delta, memberOf(neighbour, key));
      last.before = oldValue;
      last.delta = delta;
    }
    after[checkKey(key)] = last.after;
  }
  return after;
}

function memberOf(patched: Patched | undefined, key: string): Patched | undefined {
  if (patched?.delta.is !== 'members') return undefined;
  const delta = lookUp(patched.delta.change ?? {}, key);
  if (delta === undefined) return undefined;
  const { before, after } = patched as Patched & Record<'before' | 'after', Record<string, unknown>>;
  return { before: lookUp(before, key), delta, after: after[key] };
}

function changeItems(before: unknown, delta: Delta & { is: 'items' }): unknown {
  const { length, change: changes = [], tail = [] } = delta;
  if (!Array.isArray(before)) throw new RangeError('invalid delta: the target is not an array');
  if (!Array.isArray(changes) || !Array.isArray(tail)) {
    throw new RangeError('invalid delta: malformed change or tail');
  }
  const retained = Math.min(before.length, length);
  if (!Number.isSafeInteger(length) || length < 0 || length !== retained + tail.length) {
    throw new RangeError('invalid delta: wrong array length');
  }
  const after: unknown[] = before.slice(0, retained);
  let previous: Patched | undefined;
  for (const pair of changes as readonly unknown[]) {
    const [index, item] = Array.isArray(pair) ? (pair as [unknown, Delta]) : [];
    if (typeof index !== 'number' || item === undefined || !Object.hasOwn(after, index)) {
      throw new RangeError('invalid delta: array index out of range');
    }
    const [old, expanded] = [after[index], expandDitto(item, previous?.delta)];
    after[index] = patchWithNeighbour(old, expanded, previous);
    previous = { before: old, delta: expanded, after: after[index] };
  }
  for (const item of tail) after.push(item);
  return after;
}

function checkKey(key: string): string {
  if (key in Object.prototype) throw new RangeError(`invalid delta: reserved key ${key}`);
  return key;
}

function differenceOfArrays(before: readonly unknown[], after: readonly unknown[]): Delta {
  const shared = Math.min(before.length, after.length);
  const changes: Change[] = [];
  let previous: Delta | undefined;
  let isMoved = true;
  for (let i = 0; i < shared; i++) {
    // Most entries of a long log are identical objects, so skip even the call.
    if (before[i] === after[i]) continue;
    const delta = difference(before[i], after[i]);
    if (delta.is === 'keep') continue;
    if (delta.is === 'members') isMoved = false;
    changes.push([i, abbreviate(delta, previous)]);
    previous = delta;
  }
  return deltaOfItems(before, after, changes, isMoved);
}

/** Builds an array's delta from its items' changes. `isMoved`: no changed item is a record modified in place. */
export function deltaOfItems(
  before: readonly unknown[],
  after: readonly unknown[],
  change: readonly Change[],
  isMoved: boolean,
): Delta {
  if (change.length === 0 && before.length === after.length) return KEEP;
  // When most items have shifted, as in a queue, the new array is smaller than its changes.
  if (isMoved && 2 * change.length > after.length) return { is: 'value', value: clone(after as Json) };
  const tail = clone(after.slice(before.length) as Json[]);
  return {
    is: 'items',
    length: after.length,
    ...(change.length > 0 && { change }),
    ...(tail.length > 0 && { tail }),
  };
}

function differenceOfRecords(before: Record<string, unknown>, after: Record<string, unknown>): Delta {
  let set: Record<string, Json> | null = null;
  let change: Record<string, Delta> | null = null;
  let common = 0;
  // Consecutive properties that share one value, such as the default for unknown peers, are compared once.
  const last = { before: undefined as unknown, after: undefined as unknown, delta: KEEP };
  // Key order does not matter: the delta is keyed by name too.
  for (const key of unorderedKeysOf(after)) {
    const newValue = after[key];
    // An undefined property counts as absent, as in JSON.
    if (newValue === undefined) continue;
    const known = Object.hasOwn(before, key);
    if (known) common++;
    const oldValue = known ? before[key] : undefined;
    if (oldValue === newValue) continue;
    if (last.before !== oldValue || last.after !== newValue) {
      last.delta = difference(oldValue, newValue);
      last.before = oldValue;
      last.after = newValue;
    }
    const { delta } = last;
    if (delta.is === 'value') (set ??= {})[key] = delta.value;
    else if (delta.is !== 'keep') (change ??= {})[key] = delta;
  }
  return deltaOfMembers(before, after, common, set, change);
}

/** Builds a record's delta from its replaced and changed properties. `common`: the number of keys in both. */
export function deltaOfMembers(
  before: Record<string, unknown>,
  after: Record<string, unknown>,
  common: number,
  set: Readonly<Record<string, Json>> | null,
  change: Readonly<Record<string, Delta>> | null,
): Delta {
  const all = unorderedKeysOf(before);
  const drop = common === all.length ? [] : all.filter((key) => !isMember(after, key)).sort();
  if (set === null && change === null && drop.length === 0) return KEEP;
  return {
    is: 'members',
    ...(set !== null && { set }),
    ...(change !== null && { change }),
    ...(drop.length > 0 && { drop }),
  };
}

function isMember(record: Record<string, unknown>, key: string): boolean {
  return Object.hasOwn(record, key) && record[key] !== undefined;
}

/** Replaces the parts of a delta that equal the previous delta's with `ditto`. */
export function abbreviate(delta: Delta, previous: Delta | undefined): Delta {
  if (previous === undefined) return delta;
  if (equal(delta, previous)) return DITTO;
  return mapChange(delta, previous, abbreviate);
}

/** The inverse of `abbreviate`. A `ditto` with nothing to repeat is left for `patch` to reject. */
export function expandDitto(delta: Delta, previous: Delta | undefined): Delta {
  if (previous === undefined) return delta;
  if (isRecord(delta) && delta.is === 'ditto') return previous;
  return mapChange(delta, previous, expandDitto);
}

/** Maps each property's change in a `members` delta, paired with the same property's change in `previous`. */
function mapChange(delta: Delta, previous: Delta, map: typeof abbreviate): Delta {
  if (!isRecord(delta) || delta.is !== 'members' || previous.is !== 'members') return delta;
  if (!isRecord(delta.change) || previous.change === undefined) return delta;
  const change: Record<string, Delta> = {};
  for (const key of unorderedKeysOf(delta.change)) {
    change[key] = map(delta.change[key] as Delta, lookUp(previous.change, key));
  }
  return { ...delta, change };
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
