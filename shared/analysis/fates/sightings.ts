import { groupBy } from '../../base/group-by.ts';
import { canonical } from '../../base/json.ts';
import type { KeySnapshot } from '../../engine/api.ts';
import type { DataView } from '../../sim/protocol.ts';
import { confirmedAt, type Entry } from './account.ts';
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
  /** By the write's index. */
  readonly #byWrite = new Map<number, Sighting[]>();
  readonly #present: readonly LogPosition[];

  constructor(entries: readonly Entry[], snapshots: readonly KeySnapshot[]) {
    this.#present = snapshots.at(-1)?.copies.flatMap(holderOf) ?? [];
    const writersByValue = groupBy(entries, storedText);
    let previousAt = -Infinity;
    /** For each value of the previous snapshot, when a snapshot last showed no copy of it. */
    let absences = new Map<string, number>();
    for (const { at, copies, mayBeAbsent } of snapshots) {
      const earlier = absences;
      absences = new Map();
      for (const [value, alike] of groupBy(copies, ({ values }) => canonical(values))) {
        const lastAbsentAt = earlier.get(value) ?? previousAt;
        absences.set(value, lastAbsentAt);
        const writer = soleWriterOf(writersByValue.get(value) ?? [], lastAbsentAt, at);
        const holders = alike.flatMap(holderOf);
        if (writer === undefined || holders.length === 0) continue;
        const sightings = this.#byWrite.get(writer.index) ?? [];
        this.#byWrite.set(writer.index, sightings);
        sightings.push({ at, holders, isEverywhere: alike.length === copies.length && !mayBeAbsent });
      }
      previousAt = at;
    }
  }

  /** In order. A repeated value counts only where no copy can have it from another write. */
  of({ index }: Entry): readonly Sighting[] {
    return this.#byWrite.get(index) ?? [];
  }

  /** Whether a present copy continues the term in which a write was seen, as a deposed primary does until the heal. */
  isInPresentHistory(write: Entry): boolean {
    const isContinued = ({ term, index }: LogPosition): boolean =>
      term !== null && this.#present.some((copy) => copy.term === term && copy.index >= index);
    return this.of(write).some(({ holders }) => holders.some(isContinued));
  }
}

/** The highest Redis offset among a snapshot's copies. Null for other systems, and for a key without copies. */
export function highestOffset({ copies }: KeySnapshot): number | null {
  const offsets = copies.flatMap(holderOf).flatMap(({ term, index }) => (term === null ? [index] : []));
  return offsets.length === 0 ? null : Math.max(...offsets);
}

/** The confirmed write that a value's copies come from at `at`, unless another one has run since no copy had that value. */
function soleWriterOf(writers: readonly Entry[], lastAbsentAt: number, at: number): Entry | undefined {
  // A local write is confirmed in the same millisecond as the snapshot before it.
  const sent = writers.filter(({ operation }) => operation.invoked < at);
  const possible = sent.filter(({ operation }) => (operation.returned ?? Infinity) >= lastAbsentAt);
  // A lagging replica can apply a write after every other copy has moved on.
  const [writer, other] = possible.length === 0 ? sent : possible;
  return writer !== undefined && other === undefined && confirmedAt(writer) <= at ? writer : undefined;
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
