import { groupBy } from '../../base/group-by.ts';
import { canonical } from '../../base/json.ts';
import type { KeySnapshot } from '../../engine/api.ts';
import type { DataView } from '../../sim/protocol.ts';
import { byConfirmation, confirmedAt, type Entry } from './account.ts';
import { valueWritten } from './versions.ts';

/** A place in a primary's history of changes. Each failover starts a new term, which Redis Cluster does not show. */
export type LogPosition = { readonly term: number | null; readonly index: number };

/** A snapshot in which some copies held a confirmed write. */
export type Sighting = {
  readonly at: number;
  readonly holders: readonly (LogPosition & { readonly isCommitted: boolean })[];
  readonly isEverywhere: boolean;
};

/**
 * The version labels of MongoDB, the textbook's primary and Redis Cluster. Released engines report a position nowhere
 * else, and they are frozen. MongoDB's is that of the write, and the others' that of the node which holds it.
 */
const POSITION_LABELS = [
  /^(?<index>\d+) \(term (?<term>\d+)\)/,
  /^(?<term>\d+)\.(?<index>\d+)$/,
  /^offset (?<index>\d+)$/,
];

/** Finds a key's writes in its snapshots, which are in order and end with the present. */
export class Sightings {
  readonly #byValue = new Map<string, Sighting[]>();
  readonly #writersByValue: ReadonlyMap<string, readonly Entry[]>;
  readonly #confirmations: readonly number[];

  constructor(entries: readonly Entry[], snapshots: readonly KeySnapshot[]) {
    this.#writersByValue = groupBy(entries, storedText);
    this.#confirmations = entries.toSorted(byConfirmation).map(confirmedAt);
    for (const { at, copies, mayBeAbsent } of snapshots) {
      for (const [value, alike] of groupBy(copies, ({ values }) => canonical(values))) {
        const holders = alike.flatMap(holderOf);
        if (holders.length === 0) continue;
        const sightings = this.#byValue.get(value) ?? [];
        this.#byValue.set(value, sightings);
        sightings.push({ at, holders, isEverywhere: alike.length === copies.length && !mayBeAbsent });
      }
    }
  }

  /** Whether no other write stored the same value, so that every copy of that value comes from this one. */
  isUnique(write: Entry): boolean {
    return this.#writersByValue.get(storedText(write))?.length === 1;
  }

  /** In order. A repeated value is credited to a write only until the key's next write is confirmed. */
  of(write: Entry): Sighting[] {
    const from = confirmedAt(write);
    const until = this.isUnique(write) ? undefined : this.#confirmations.find((at) => at > from);
    // A local write is confirmed in the same millisecond as the snapshot before it.
    return (this.#byValue.get(storedText(write)) ?? []).filter(
      ({ at }) => at >= from && at > write.operation.invoked && at <= (until ?? Infinity),
    );
  }
}

function storedText(write: Entry): string {
  return canonical([valueWritten(write) ?? null]);
}

function holderOf({ version, isUncommitted }: DataView): Sighting['holders'] {
  const position = POSITION_LABELS.map((label) => label.exec(version)?.groups).find(Boolean);
  if (position === undefined) return [];
  const term = position['term'] === undefined ? null : Number(position['term']);
  return [{ term, index: Number(position['index']), isCommitted: isUncommitted === false }];
}
