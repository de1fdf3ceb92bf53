/** A map from names to values, as plain data. Names must pass `isName`, so none collides with `Object.prototype`. */
export type Table<T> = { [name: string]: T };

/**
 * A table's keys, sorted. Always iterate with this: insertion order differs between a run and the same run resumed from
 * a checkpoint, and the kernel must behave the same in both.
 */
export function keysOf(table: object): string[] {
  const keys = Object.keys(table);
  return keys.length > 1 ? keys.sort() : keys;
}

/** Like `keysOf`, but given `only`, just that key if the table has it. */
export function selectKeys(table: object, only: string | undefined): string[] {
  if (only === undefined) return keysOf(table);
  return Object.hasOwn(table, only) ? [only] : [];
}

/** A table's keys in unspecified order. Only for order-independent work, such as a sum or a copy. */
export function unorderedKeysOf(table: object): string[] {
  return Object.keys(table);
}

/** Tables of at least this size are copied key by key. */
const LARGE = 100;

/**
 * A shallow copy. A spread preserves a small record's hidden class, which is fast. For a large table it creates a
 * hidden class with hundreds of fields, which takes a millisecond and slows every later access. `names` must be all of
 * the table's keys.
 */
export function copyOf<T extends object>(table: T, names = unorderedKeysOf(table)): T {
  // Assigning to `__proto__` would set the prototype.
  if (names.length < LARGE || Object.hasOwn(table, '__proto__')) return { ...table };
  const copy: Record<string, unknown> = {};
  for (const name of names) copy[name] = (table as Record<string, unknown>)[name];
  return copy as T;
}

/** Looks up an own property, never one inherited from `Object.prototype`. */
export function lookUp<T>(table: Readonly<Table<T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

/**
 * Whether a string is a valid name for a node, group or key: short, printable, and not a property of
 * `Object.prototype`. Keys may look like those of real systems: `/config/flag`, or `{user7}.cart` with a hash tag.
 */
export function isName(text: string): boolean {
  return NAME.test(text) && !MISPLACED_MARK.test(text) && !(text in Object.prototype);
}

/** Many scripts need combining marks (रंग, สี); Persian and Sinhala also need joiners. */
const NAME = /^[\p{L}\p{N}/{][\p{L}\p{M}\p{N}\p{Join_Control} ._:/{}-]{0,47}$/u;
/** A mark or joiner that follows no letter, seven of them in a row, or a joiner that joins nothing. */
const MISPLACED_MARK =
  /[^\p{L}\p{M}\p{Join_Control}][\p{M}\p{Join_Control}]|[\p{M}\p{Join_Control}]{7}|\p{L}\p{Join_Control}(?![\p{L}\p{M}])/u;
