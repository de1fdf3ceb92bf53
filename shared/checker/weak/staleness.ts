// The two time-based models on registers: bounded staleness and eventual consistency. `sources` maps each read to the
// write that it saw, or to null for the initial value. `call` and `ret` are when an operation began and returned.

import { byKey, hasReturned, canonicalText } from '../history.ts';
import { Overwrites } from '../overwrites.ts';
import { isWrite } from '../sources.ts';
import type { Contradiction } from './causal.ts';
import type { Relations } from './relations.ts';

/**
 * Finds a read that is staler than `bound` milliseconds: another write of the key began after the write that was read
 * had returned, and itself returned more than `bound` before the read began.
 */
export function stalenessContradiction({ operations, sources }: Relations, bound: number): Contradiction {
  for (const part of byKey(operations).values()) {
    const overwrites = new Overwrites(part.filter(isWrite));
    for (const reader of part) {
      const source = sources.get(reader);
      if (source === undefined) continue;
      const newer = overwrites.latestBefore(reader.call - bound);
      if (newer === undefined || newer === source || newer === reader) continue;
      if (source === null) return [newer, reader];
      if (source.ret < newer.call) return [source, newer, reader];
    }
  }
  return null;
}

/**
 * Checks convergence. Reads that begin more than `quiet` milliseconds after their key's last write returned
 * (or was called, if it never returned) must all return the same value, and not one that was definitely
 * overwritten. `isTested` is false if no written key has such a read.
 */
export function eventualContradiction(
  { operations, sources }: Relations,
  quiet: number,
): { readonly isTested: boolean; readonly contradiction: Contradiction } {
  let isTested = false;
  for (const part of byKey(operations).values()) {
    const writes = part.filter(isWrite);
    const last = writes.reduce(
      (time, { call, ret }) => Math.max(time, ret === Infinity ? call : ret),
      -Infinity,
    );
    const late = part.filter((reader) => reader.kind === 'read' && reader.call > last + quiet);
    const [first] = late;
    if (first === undefined || writes.length === 0) continue;
    isTested = true;
    const other = late.find((reader) => canonicalText(reader.out) !== canonicalText(first.out));
    if (other !== undefined) return { isTested, contradiction: [first, other] };
    const source = sources.get(first) ?? null;
    const newer = writes.find((write) => hasReturned(write) && write.call > (source?.ret ?? -Infinity));
    if (newer !== undefined) {
      return { isTested, contradiction: source === null ? [newer, first] : [source, newer, first] };
    }
  }
  return { isTested, contradiction: null };
}
