import type { KeySnapshot, WriteSnapshot } from '#shared/engine/api.ts';
import type { Word } from '#shared/histories/roles.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import type { Fate } from './model.ts';

/** A write that may have taken effect. */
export type Write = {
  readonly operation: OperationRecord;
  /** What it does to its key. Null: it merges the versions of a set. */
  readonly action: Word | null;
  /** Its index among the key's writes, and among all operations. */
  readonly index: number;
  readonly position: number;
  readonly side: WriteSnapshot['side'];
};

export type Entry = Write & {
  fate: Fate;
  /** The index of another entry. */
  cause: number | null;
};

/** The fates of one key's writes, as of the latest snapshot that was applied. */
export type Account = {
  readonly all: Entry[];
  /** Those that the rules look at, in order. Long-replaced writes are left out, which keeps a snapshot cheap. */
  entries: Entry[];
  /** The indexes of the writes whose versions the latest snapshot held. */
  held: readonly number[];
  /** For each stored version, how many writes had been sent when it first appeared. */
  readonly firstSeen: Map<string, number>;
  /** The indexes of the writes that were sent directly after a complete snapshot. */
  readonly observed: Set<number>;
};

/** Updates an account with the next snapshot, by the rules of one data type. */
export type Rule = (account: Account, snapshot: KeySnapshot) => void;

export function setFate(entry: Entry, fate: Fate, cause?: Entry): void {
  entry.fate = fate;
  entry.cause = cause?.index ?? null;
}

export function isConfirmedAt({ operation }: Write, at: number): boolean {
  return operation.class === 'ok' && (operation.returned ?? Infinity) <= at;
}

/** Whether a single copy must have applied `first` before `second`. An unconfirmed write can arrive at any time. */
export function precedes({ operation: first }: Write, { operation: second }: Write): boolean {
  return first.class === 'ok' && (first.returned ?? Infinity) < second.invoked;
}

/** A loss is final. So is a replacement, unless the replacing write is itself lost. */
export function isFinal({ fate, cause }: Entry, { all }: Account): boolean {
  return fate === 'lost' || (fate === 'replaced' && (cause === null || all[cause]?.fate !== 'lost'));
}

export function isSameSide({ side: a }: Write, { side: b }: Write): boolean {
  return a?.partition === b?.partition && a?.first === b?.first;
}

/** Whether two writes were sent on different sides of one partition. */
export function areSeparated({ side: a }: Write, { side: b }: Write): boolean {
  return a !== null && b !== null && a.partition === b.partition && a.first !== b.first;
}

/** For writes that leave nothing to look for, such as locks: each confirmed one lasts until the next. */
export function replaceInOrder(entries: readonly Entry[], at: number): void {
  const confirmed = entries.filter((entry) => isConfirmedAt(entry, at));
  confirmed.sort((a, b) => (a.operation.returned ?? 0) - (b.operation.returned ?? 0));
  for (const [i, entry] of confirmed.entries()) {
    const next = confirmed[i + 1];
    if (entry.fate !== 'replaced') setFate(entry, next === undefined ? 'kept' : 'replaced', next);
  }
}
