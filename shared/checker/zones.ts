import type { Operation } from './history.ts';

/**
 * Operations that must be contiguous in any linearization: a write, its reads, the compare-and-set that
 * replaced it, that one's reads, and so on. The members' levels give their order.
 */
export type Block = {
  readonly members: readonly Member[];
  /** True if the block starts from the initial value, and so precedes all others. */
  readonly isFirst: boolean;
};

/** Members on the same level are unordered. Each level follows all lower levels. */
export type Member = { readonly operation: Operation; readonly level: number };

/** A real-time edge: `ended` returned before `began` was called. Null stands for the start of the history. */
export type Precedence = { readonly ended: Operation | null; readonly began: Operation };

/**
 * Why blocks cannot be ordered. `order`: within a block, a later operation returned before an earlier one was
 * called. `blocks`: each of two blocks would have to precede the other.
 */
export type Conflict = {
  readonly kind: 'order' | 'blocks';
  readonly precedes: readonly Precedence[];
};

/**
 * Checks in O(n log n) that blocks can be ordered consistently with real time. Returns a conflict, or null.
 *
 * Gibbons and Korach, "Testing shared memories", SIAM J. Comput. 26(4), 1997, theorem 4.13, prove this for a
 * write and its reads. It extends to blocks because the proof uses only their contiguity. One block must
 * precede another exactly when its first return is before the other's last call. Every cycle of such
 * constraints contains one of length two: the block with the latest last call follows all the others,
 * including its successor in the cycle.
 */
export function findConflict(blocks: readonly Block[]): Conflict | null {
  for (const block of blocks) {
    const conflict = conflictWithin(block);
    if (conflict !== null) return conflict;
  }
  return conflictBetween(blocks.map(zoneOf));
}

/** Finds a member that returned before a member of a lower level was called, such as a read before its own write. */
function conflictWithin({ members }: Block): Conflict | null {
  if (members.length === 1) return null;
  const descending = [...members].sort((a, b) => b.level - a.level);
  /** The operation that returned first among the higher levels. */
  let above: Operation | null = null;
  let index = 0;
  while (index < descending.length) {
    const level = (descending[index] as Member).level;
    let end = index;
    for (; end < descending.length && descending[end]?.level === level; end++) {
      const { operation } = descending[end] as Member;
      if (above !== null && above.ret < operation.call) {
        return { kind: 'order', precedes: [{ ended: above, began: operation }] };
      }
    }
    for (; index < end; index++) {
      const { operation } = descending[index] as Member;
      if (above === null || operation.ret < above.ret) above = operation;
    }
  }
  return null;
}

/** A block's first return (of `ended`) and last call (of `began`), which are all that matters to other blocks. */
type Zone = {
  readonly firstReturn: number;
  readonly lastCall: number;
  readonly ended: Operation | null;
  readonly began: Operation;
};

function zoneOf({ members, isFirst }: Block): Zone {
  const operations = members.map(({ operation }) => operation);
  const ended = operations.reduce((a, b) => (b.ret < a.ret ? b : a));
  const began = operations.reduce((a, b) => (b.call > a.call ? b : a));
  if (isFirst) return { firstReturn: -Infinity, lastCall: began.call, ended: null, began };
  return { firstReturn: ended.ret, lastCall: began.call, ended, began };
}

/**
 * In a forward zone the first return precedes the last call, so the block occupies the whole interval between them. Any
 * other block can take effect at a single instant within its zone. There is a conflict if two forward zones overlap, or
 * if a zone of the other kind lies inside a forward one.
 */
function conflictBetween(zones: readonly Zone[]): Conflict | null {
  const forward = zones
    .filter(({ firstReturn, lastCall }) => firstReturn < lastCall)
    .sort((a, b) => a.firstReturn - b.firstReturn || a.lastCall - b.lastCall);
  for (let i = 1; i < forward.length; i++) {
    const [a, b] = [forward[i - 1] as Zone, forward[i] as Zone];
    // The earlier zones are disjoint, so the previous one extends furthest.
    if (b.firstReturn < a.lastCall) return conflictOf(a, b);
  }
  for (const zone of zones) {
    if (zone.firstReturn < zone.lastCall) continue;
    const around = lastBefore(forward, zone.lastCall);
    if (around !== undefined && zone.firstReturn < around.lastCall) return conflictOf(around, zone);
  }
  return null;
}

/** The last forward zone that starts before `time`. */
function lastBefore(forward: readonly Zone[], time: number): Zone | undefined {
  let low = 0;
  let high = forward.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((forward[middle] as Zone).firstReturn < time) low = middle + 1;
    else high = middle;
  }
  return forward[low - 1];
}

function conflictOf(a: Zone, b: Zone): Conflict {
  return {
    kind: 'blocks',
    precedes: [
      { ended: a.ended, began: b.began },
      { ended: b.ended, began: a.began },
    ],
  };
}
