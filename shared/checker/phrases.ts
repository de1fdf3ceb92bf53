// Phrases for describing operations in the checker's explanations.

import type { Json } from '#shared/base/json.ts';
import { hasReturned, canonicalText, type Label, type Operation, type TimeFormat } from './history.ts';
import { accessesOf, type Access } from './models/transactions.ts';
import type { Transfer } from './models/bank.ts';

/** A network partition: when it began and healed, and the clients on each side. */
export type Cut = {
  readonly from: number;
  /** Null if it has not healed. */
  readonly until: number | null;
  readonly sides: readonly (readonly Label[])[];
};

export function nameOf({ line: { client } }: Operation): string {
  if (client === null) return 'somebody';
  return typeof client === 'string' ? client : `client ${client}`;
}

export const DEFAULT_TIME_FORMAT: TimeFormat = { origin: 0, decimals: 2 };

/** A time in milliseconds as seconds, in the format of an operation of the same history. */
export function seconds(time: number, operation?: Pick<Operation, 'timeFormat'>): string {
  const { origin, decimals } = operation?.timeFormat ?? DEFAULT_TIME_FORMAT;
  // Rounding first keeps a tiny negative time from printing as -0.00.
  const rounded = Number(((time - origin) / 1000).toFixed(decimals));
  return `${rounded.toFixed(decimals)} s`;
}

/** Names a key, given as `Operation.key`. A history without keys has one object, whose key is null. */
export function keyName(key: string): string {
  return key === 'null' ? 'the object' : `key ${key}`;
}

/** Formats a value for a sentence. A non-empty string is quoted only if there are lookalikes, such as 1 and "1". */
export function show(value: Json, { alike }: Pick<Operation, 'alike'>): string {
  if (value === null) return 'nothing';
  if (value === '') return '"" (an empty string)';
  return typeof value === 'string' && alike?.values !== true ? value : canonicalText(value);
}

/** An operation in the past tense, as in "n4 read 3 at 10.42 s". */
export function pastTense(operation: Operation): string {
  if (operation.ret < 0 && operation.line.client === null)
    return `the initial value was ${show(operation.line.value, operation)}`;
  const { key } = operation.line;
  const where = operation.alike?.keys === true && key !== null ? ` under the key ${canonicalText(key)}` : '';
  const name = nameOf(operation);
  const when = hasReturned(operation)
    ? `at ${seconds(operation.ret, operation)}`
    : `at ${seconds(operation.call, operation)}, with unknown outcome`;
  return `${name} ${verb(operation)}${where} ${when}`;
}

function verb(operation: Operation): string {
  const { kind, value, out, line } = operation;
  const refused = out === false;
  switch (kind) {
    case 'read':
      if (line.inferredFrom === 'key-does-not-exist') return 'was told that the key does not exist';
      return `read ${show(line.out, operation)}`;
    case 'write':
      return value === null ? 'deleted it' : `wrote ${show(line.value, operation)}`;
    case 'claim':
      return describeClaim(operation);
    case 'cas': {
      if (line.op !== 'cas') return describeClaim(operation);
      const [from, to] = line.value as [Json, Json];
      return refused
        ? `did not find ${show(from, operation)}`
        : `changed ${show(from, operation)} to ${show(to, operation)}`;
    }
    case 'append':
      return `appended ${show(value, operation)}`;
    case 'add':
      return `added ${show(value, operation)}`;
    case 'remove':
      return refused ? `found no ${show(value, operation)} to remove` : `removed ${show(value, operation)}`;
    case 'contains':
      return out === true ? `found ${show(value, operation)}` : `did not find ${show(value, operation)}`;
    case 'increment':
      return `added ${show(value, operation)}${typeof out === 'number' ? ` and got ${out}` : ''}`;
    case 'take':
      return `took ${show(value, operation)}${typeof out === 'number' ? ` and left ${out}` : ''}`;
    case 'acquire':
      return `${refused ? 'was refused' : 'acquired'} the lock${line.key === null ? '' : ` ${line.key}`}`;
    case 'release':
      return `${refused ? 'was not allowed to release' : 'released'} the lock${line.key === null ? '' : ` ${line.key}`}`;
    case 'transfer': {
      const { from, to, amount } = value as Transfer;
      return `${refused ? 'was refused' : 'made'} a transfer of ${amount} from ${from} to ${to}`;
    }
    case 'transact':
      return `${accessesOf(operation)
        .map((access) => describeAccess(access, operation))
        .join(', ')} in one transaction`;
    case 'open':
      return `opened the accounts with ${show(value, operation)}`;
  }
}

function describeAccess({ kind, label, value }: Access, operation: Operation): string {
  const verbs = { read: 'read', write: 'wrote', append: 'appended' } as const;
  return `${verbs[kind]} ${show(value, operation)} under ${show(label, operation)}`;
}

function describeClaim(operation: Operation): string {
  const { op, key, value } = operation.line;
  return op === 'hold'
    ? `took the lock ${key} for ${show(value, operation)}`
    : `took ${key} for ${show(value, operation)}`;
}
