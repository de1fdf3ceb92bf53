import { clone } from './json.ts';
import { unorderedKeysOf } from './table.ts';

/*
 * Long work on plain data as a generator of short pieces, so that a server can do other things between them. Most of a
 * large state lies in a few long lists near its top: an item of such a list is a piece.
 */

/** Lists that are gone into lie at most so deep in a state. */
export const DEPTH = 3;

/** Does such work to its end without a pause. */
export function atOnce<T>(work: Generator<void, T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}

/** What `clone` makes. The value must stay as it is until then. */
export function* cloneIncrementally<T>(value: T, depth = DEPTH): Generator<void, T> {
  const own = depth === 0 || Object.isFrozen(value) ? clone(value) : yield* cloneParts(value, depth);
  yield;
  return own;
}

function* cloneParts<T>(value: T, depth: number): Generator<void, T> {
  if (Array.isArray(value)) {
    const copy: unknown[] = [];
    for (const item of value as readonly unknown[]) {
      const own = clone(item);
      copy.push(own);
      // What is frozen or no object at all took no time.
      if (own !== item) yield;
    }
    return copy as T;
  }
  const copy: Record<string, unknown> = {};
  for (const key of unorderedKeysOf(value as object)) {
    copy[key] = yield* cloneIncrementally((value as Record<string, unknown>)[key], depth - 1);
  }
  return copy as T;
}

/** What `JSON.stringify` makes of plain data. */
export function* stringifyIncrementally(value: object, depth = 2 * DEPTH): Generator<void, string> {
  const parts: string[] = [];
  if (Array.isArray(value)) {
    for (const item of value as readonly unknown[]) {
      parts.push(JSON.stringify(item));
      yield;
    }
    return `[${parts.join()}]`;
  }
  // Whoever reads it takes any order.
  for (const key of unorderedKeysOf(value)) {
    const member = (value as Record<string, unknown>)[key];
    if (member === undefined) continue;
    const isSplit = depth > 0 && typeof member === 'object' && member !== null;
    const text = isSplit ? yield* stringifyIncrementally(member, depth - 1) : JSON.stringify(member);
    parts.push(`${JSON.stringify(key)}:${text}`);
  }
  return `{${parts.join()}}`;
}

/** `flatMap` that yields before each item and after the last. */
export function* flatMapIncrementally<T, U>(
  items: readonly T[],
  map: (item: T) => readonly U[],
): Generator<void, U[]> {
  const mapped: (readonly U[])[] = [];
  for (const item of items) {
    yield;
    mapped.push(map(item));
  }
  yield;
  return mapped.flat();
}
