import type { Json } from '../../base/json.ts';
import { isCertain, textOf, type Operation } from '../history.ts';
import { Numbering, tabulate, type Machine } from './machine.ts';

/** One thing that a transaction does, as Elle writes it: `["r", key, value]`, `["w", key, value]`, `["append", key, item]`. */
export type Access = {
  readonly kind: 'read' | 'write' | 'append';
  /** A text that is equal exactly when the keys are. */
  readonly key: string;
  /** The key as its author wrote it. */
  readonly label: Json;
  /** What was read, null where nothing was there; or what was written or appended. */
  readonly value: Json;
};

const KINDS: ReadonlyMap<Json, Access['kind']> = new Map([
  ['r', 'read'],
  ['read', 'read'],
  ['w', 'write'],
  ['write', 'write'],
  ['append', 'append'],
]);

/** What a transaction did; reads of which nobody knows the answer are left out. */
export function accessesOf(operation: Operation): Access[] {
  const isAnswered = isCertain(operation) && Array.isArray(operation.out);
  return stepsOf(isAnswered ? operation.out : operation.value).filter(
    ({ kind }) => isAnswered || kind !== 'read',
  );
}

/** The steps of a transaction as they stand in its value or its answer. */
export function stepsOf(value: Json): Access[] {
  return (value as readonly (readonly Json[])[]).map(([name = null, key = null, item = null]) => {
    return { kind: KINDS.get(name) ?? 'read', key: textOf(key), label: key, value: item };
  });
}

/** True for the value or the answer of a transaction. */
export function isTransaction(value: Json): boolean {
  const isStep = (step: Json) => Array.isArray(step) && step.length === 3 && KINDS.has(step[0] as Json);
  return Array.isArray(value) && value.every(isStep);
}

/** True if the answer has the steps of the call in the same order, with nothing changed but the values that were read. */
export function hasSameSteps(call: Json, answer: Json): boolean {
  const requested = (steps: Json): string =>
    textOf(stepsOf(steps).map(({ kind, key, value }) => [kind, key, kind === 'read' ? null : value]));
  // Without reads there is nothing to answer.
  if (answer === null) return stepsOf(call).every(({ kind }) => kind !== 'read');
  return requested(call) === requested(answer);
}

/** The number of what nobody has written. An empty list is the same. */
const UNWRITTEN = 0;

/**
 * Registers and lists by key, of which a transaction reads and changes several at one moment. A state is the number of what
 * each key holds.
 */
export function transactionMachine(operations: readonly Operation[]): Machine {
  const accesses = new Map(operations.map((operation) => [operation, accessesOf(operation)]));
  const keys = new Numbering();
  for (const each of accesses.values()) for (const { key } of each) keys.of(key);
  const held = new ValueNumbering();
  return tabulate<readonly number[]>(operations, {
    start: Array.from({ length: keys.size }, () => UNWRITTEN),
    textOf: (state) => state.join(),
    apply(state, operation) {
      let next: number[] | null = null;
      for (const { kind, key, value } of accesses.get(operation) ?? []) {
        const place = keys.of(key);
        const before = (next ?? state)[place] ?? UNWRITTEN;
        if (kind === 'read') {
          if (held.numberOf(value) !== before) return null;
          continue;
        }
        const after = kind === 'write' ? held.numberOf(value) : held.appended(before, value);
        if (after === null) return null;
        next ??= [...state];
        next[place] = after;
      }
      return next ?? state;
    },
  });
}

/** Numbers for what keys hold. */
class ValueNumbering {
  readonly #numbers = new Numbering();
  readonly #texts: string[] = [];
  readonly #longer = new Map<string, number | null>();

  constructor() {
    this.numberOf(null);
  }

  numberOf(value: Json): number {
    return this.#number(Array.isArray(value) && value.length === 0 ? 'null' : textOf(value));
  }

  /** The list with one item more; null where there is no list. */
  appended(before: number, item: Json): number | null {
    const name = `${before} ${textOf(item)}`;
    const known = this.#longer.get(name);
    if (known !== undefined) return known;
    const text = this.#texts[before] ?? 'null';
    const start = text === 'null' ? '[' : text.startsWith('[') ? `${text.slice(0, -1)},` : null;
    const after = start === null ? null : this.#number(`${start}${textOf(item)}]`);
    this.#longer.set(name, after);
    return after;
  }

  #number(text: string): number {
    const number = this.#numbers.of(text);
    this.#texts[number] = text;
    return number;
  }
}
