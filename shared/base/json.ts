import { copyOf, keysOf, unorderedKeysOf } from './table.ts';

/** Plain data, as in replica state, messages and recordings. Declare its types with `type`, never `interface`. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** Canonical JSON: sorted keys, no whitespace. Equal values give equal text on every machine. */
export function canonical(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  let text = '';
  if (Array.isArray(value)) {
    for (const item of value) text += text === '' ? canonical(item) : `,${canonical(item)}`;
    return `[${text}]`;
  }
  const record = value as Record<string, unknown>;
  for (const key of keysOf(record)) {
    const member = record[key];
    if (member === undefined) continue;
    text += `${text === '' ? '' : ','}${JSON.stringify(key)}:${canonical(member)}`;
  }
  return `{${text}}`;
}

/** Whether a value is nested more than `maxDepth` levels deep. Protects recursive code from stack overflow. */
export function isDeeper(value: unknown, maxDepth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (maxDepth === 0) return true;
  const members = Array.isArray(value)
    ? (value as unknown[])
    : unorderedKeysOf(value).map((key) => (value as Record<string, unknown>)[key]);
  return members.some((member) => isDeeper(member, maxDepth - 1));
}

/**
 * Deeply freezes plain data and returns it, for example an immutable log entry that every replica holds. Clones share
 * frozen data, and its digest is computed once.
 */
export function freeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  for (const key of unorderedKeysOf(value)) freeze((value as Record<string, unknown>)[key]);
  return Object.freeze(value);
}

/** A deep copy that shares only frozen data with its source. */
export function clone<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  if (Array.isArray(value)) {
    const copy: unknown[] = new Array<unknown>(value.length);
    for (let i = 0; i < value.length; i++) {
      const item: unknown = value[i];
      copy[i] = isFrozenItem(item, i) ? item : clone(item);
    }
    return copy as T;
  }
  const keys = unorderedKeysOf(value);
  const copy = copyOf(value, keys) as Record<string, unknown>;
  for (const key of keys) {
    const member = copy[key];
    if (typeof member !== 'object' || member === null) continue;
    const cloned = clone(member);
    if (cloned !== member) copy[key] = cloned;
  }
  return copy as T;
}

/** The last frozen item seen at each array index. */
const frozenAt: unknown[] = [];
const FROZEN_AT_MAX = 100_000;

/** Replicas hold the same log entries, so checking `frozenAt` first saves many slow `Object.isFrozen` calls. */
function isFrozenItem(item: unknown, index: number): boolean {
  if (frozenAt[index] === item) return item !== undefined;
  if (typeof item !== 'object' || item === null || !Object.isFrozen(item)) return false;
  if (index < FROZEN_AT_MAX) frozenAt[index] = item;
  return true;
}

/** Deep equality of plain data. */
export function equal(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    for (let i = 0; i < a.length; i++) if (!equal(a[i], b[i])) return false;
    return true;
  }
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  const keys = unorderedKeysOf(left);
  if (keys.length !== unorderedKeysOf(right).length) return false;
  return keys.every((key) => Object.hasOwn(right, key) && equal(left[key], right[key]));
}
