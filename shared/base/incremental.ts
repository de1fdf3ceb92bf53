import { clone } from './json.ts';
import { unorderedKeysOf } from './table.ts';

/*
 * Long operations on plain data, written as generators that yield often so that the server stays responsive. Most of a
 * large state is in a few long arrays near its root, so each array item is one unit of work.
 */

/** The maximum nesting depth at which arrays are split into items. */
export const DEPTH = 3;

/** Runs incremental work to completion synchronously. */
export function runToCompletion<T>(work: Generator<void, T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}

/** Incremental `clone`. The value must not change until it finishes. */
export function* cloneIncrementally<T>(value: T, depth = DEPTH): Generator<void, T> {
  const cloned = depth === 0 || Object.isFrozen(value) ? clone(value) : yield* cloneParts(value, depth);
  yield;
  return cloned;
}

function* cloneParts<T>(value: T, depth: number): Generator<void, T> {
  if (Array.isArray(value)) {
    const copy: unknown[] = [];
    for (const item of value as readonly unknown[]) {
      const cloned = clone(item);
      copy.push(cloned);
      // Frozen items and primitives are not copied, so they need no yield.
      if (cloned !== item) yield;
    }
    return copy as T;
  }
  const copy: Record<string, unknown> = {};
  for (const key of unorderedKeysOf(value as object)) {
    copy[key] = yield* cloneIncrementally((value as Record<string, unknown>)[key], depth - 1);
  }
  return copy as T;
}

/** Incremental `JSON.stringify` for plain data. */
export function* stringifyIncrementally(value: object, depth = 2 * DEPTH): Generator<void, string> {
  const parts: string[] = [];
  if (Array.isArray(value)) {
    for (const item of value as readonly unknown[]) {
      parts.push(JSON.stringify(item));
      yield;
    }
    return `[${parts.join()}]`;
  }
  // Readers accept any key order.
  for (const key of unorderedKeysOf(value)) {
    const member = (value as Record<string, unknown>)[key];
    if (member === undefined) continue;
    const isSplit = depth > 0 && typeof member === 'object' && member !== null;
    const text = isSplit ? yield* stringifyIncrementally(member, depth - 1) : JSON.stringify(member);
    parts.push(`${JSON.stringify(key)}:${text}`);
  }
  return `{${parts.join()}}`;
}
