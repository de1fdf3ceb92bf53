/** Entries by name, as plain data. Names come through `isName`, so none can reach `Object.prototype`. */
export type Table<T> = { [name: string]: T };

/**
 * The names in a table, sorted. The only way to walk a table: insertion order differs between a run and
 * the same run continued from a checkpoint, and the kernel must not be able to tell the two apart.
 */
export function keysOf(table: object): string[] {
  const keys = Object.keys(table);
  return keys.length > 1 ? keys.sort() : keys;
}

/** The names in a table in no order to rely on: only for what comes out the same in any order, as a sum or a copy. */
export function unorderedKeysOf(table: object): string[] {
  return Object.keys(table);
}

/** Tables from this size on are copied name by name. */
const LARGE = 100;

/**
 * A copy that shares its members. A spread keeps the shape of a small record, which is quick to use. Of a large table it
 * makes a shape with hundreds of fields: that takes a millisecond, and every use of the copy is slower from then on. `names`: all of its.
 */
export function copyOf<T extends object>(table: T, names = unorderedKeysOf(table)): T {
  // Assigned, that name would mean something else.
  if (names.length < LARGE || Object.hasOwn(table, '__proto__')) return { ...table };
  const copy: Record<string, unknown> = {};
  for (const name of names) copy[name] = (table as Record<string, unknown>)[name];
  return copy as T;
}

/** The entry of that name, or undefined; never something inherited from `Object.prototype`. */
export function lookUp<T>(table: Readonly<Table<T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

/**
 * True for a text that may name a node, group or key: short, printable, and nothing that JavaScript objects inherit.
 * Keys may look as those of real systems do: `/config/flag`, or `{user7}.cart` with a hash tag.
 */
export function isName(text: string): boolean {
  return NAME.test(text) && !MISPLACED_MARK.test(text) && !(text in Object.prototype);
}

/** Many scripts need combining marks (रंग, สี); Persian and Sinhala also need joiners. */
const NAME = /^[\p{L}\p{N}/{][\p{L}\p{M}\p{N}\p{Join_Control} ._:/{}-]{0,47}$/u;
/** A mark or joiner that follows no letter, a pile of marks, or a joiner that joins nothing. */
const MISPLACED_MARK =
  /[^\p{L}\p{M}\p{Join_Control}][\p{M}\p{Join_Control}]|[\p{M}\p{Join_Control}]{7}|\p{L}\p{Join_Control}(?![\p{L}\p{M}])/u;
