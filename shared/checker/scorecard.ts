import type { Served } from './served.ts';

/** How an operation went, as far as a scorecard counts it. Times are virtual milliseconds. */
export type ScoredOperation = {
  readonly node: string;
  readonly invoked: number;
  readonly served: Served;
  /** How long it took to succeed; null where it did not. */
  readonly took: number | null;
  /** A read of what had been overwritten before it began. */
  readonly isStale: boolean;
  /** A write that was acknowledged and that no replica has kept. */
  readonly isLost: boolean;
};

/** Nodes that could talk to each other, and whether clients among them could write. */
export type ScoredSide = {
  readonly nodes: readonly string[];
  readonly groups: readonly string[];
  readonly acceptsWrites: boolean;
};

/** An interval in which the cluster's state did not change. Intervals follow each other without gaps. */
export type StableInterval = {
  readonly from: number;
  readonly until: number;
  readonly sides: readonly ScoredSide[];
  /** True when the same data could be written on more than one side. */
  readonly isSplit: boolean;
  /** Keys of which replicas hold different versions, and keys with concurrent values. */
  readonly diverged: number;
  readonly conflicts: number;
};

export type ScoredRun = {
  readonly operations: readonly ScoredOperation[];
  readonly intervals: readonly StableInterval[];
  readonly groups: readonly { readonly name: string; readonly nodes: readonly string[] }[];
};

/**
 * How the operations of some nodes went, each counted once. Shares are from 0 to 1, and null where nothing was asked:
 * not tested.
 */
export type Tally = Readonly<Record<Served, number>> & {
  /** Succeeded in time, of all that nodes were asked that ran: without those that are `open` or `down`. */
  readonly availability: number | null;
  /** For operations that succeeded, virtual milliseconds, by nearest rank; null without any. */
  readonly median: number | null;
  readonly p99: number | null;
  readonly stale: number;
  readonly lost: number;
};

export type Interval = { readonly from: number; readonly until: number };

/** Some nodes with their tally; `lasted`: how long they were a side, virtual milliseconds. */
export type GroupTally = { readonly name: string; readonly nodes: readonly string[]; readonly tally: Tally };
export type SideTally = GroupTally & { readonly lasted: number };

export type Scorecard = {
  readonly everybody: Tally;
  readonly groups: readonly GroupTally[];
  /** The sides that there were, in the order in which they came about. */
  readonly sides: readonly SideTally[];
  /** When nobody could write anywhere, and when the same data could be written on more than one side. */
  readonly withoutQuorum: readonly Interval[];
  readonly splitBrain: readonly Interval[];
  /** How long replicas differed at most, virtual milliseconds. */
  readonly longestDivergence: number;
  /** Times at which the number of keys that differ changed, with the new number. */
  readonly divergence: readonly { readonly at: number; readonly keys: number }[];
  readonly conflicts: { readonly opened: number; readonly merged: number };
};

/** Counts a run. */
export function score({ operations, intervals, groups }: ScoredRun): Scorecard {
  const diverged = intervalsOf(intervals, (interval) => interval.diverged > 0);
  return {
    everybody: tallyOf(operations),
    groups: groups.map(({ name, nodes }) => {
      const members = new Set(nodes);
      return { name, nodes, tally: tallyOf(operations.filter(({ node }) => members.has(node))) };
    }),
    sides: sidesOf(operations, intervals, groups),
    withoutQuorum: intervalsOf(intervals, ({ sides }) => !sides.some(({ acceptsWrites }) => acceptsWrites)),
    splitBrain: intervalsOf(intervals, ({ isSplit }) => isSplit),
    longestDivergence: diverged.reduce((longest, { from, until }) => Math.max(longest, until - from), 0),
    divergence: changesOf(intervals),
    conflicts: conflictsOf(intervals),
  };
}

/** The targets that a class sets in advance. Null: no target. */
export type ServiceTargets = {
  /** The least share of operations that succeed, from 0 to 1. */
  readonly availability: number | null;
  /** How stale a read may be, virtual milliseconds. */
  readonly window: number | null;
};

/** Whether a service target was met. `unknown`: a checker could not decide. */
export type TargetResult = 'kept' | 'broken' | 'not tested' | 'unknown';

/** Whether the availability target was met. Without any operations it is not tested. */
export function availabilityResult({ availability }: Tally, promised: number): TargetResult {
  if (availability === null) return 'not tested';
  return availability >= promised ? 'kept' : 'broken';
}

/** How many operations there were, whatever became of them. */
export function countOf({ ok, fail, info, late, open, down }: Tally): number {
  return ok + fail + info + late + open + down;
}

/** All time during which something held. */
export function timeOf(intervals: readonly Interval[]): number {
  return intervals.reduce((sum, { from, until }) => sum + until - from, 0);
}

function tallyOf(operations: readonly ScoredOperation[]): Tally {
  const counts = { ok: 0, fail: 0, info: 0, late: 0, open: 0, down: 0, stale: 0, lost: 0 };
  const times: number[] = [];
  for (const { served, took, isStale, isLost } of operations) {
    counts[served]++;
    if (isStale) counts.stale++;
    if (isLost) counts.lost++;
    if (took !== null) times.push(took);
  }
  const asked = counts.ok + counts.fail + counts.info + counts.late;
  times.sort((a, b) => a - b);
  return {
    ...counts,
    availability: asked === 0 ? null : counts.ok / asked,
    median: rank(times, 50),
    p99: rank(times, 99),
  };
}

/** The nearest-rank percentile of sorted numbers. */
function rank(sorted: readonly number[], percent: number): number | null {
  return sorted[Math.max(0, Math.ceil((percent * sorted.length) / 100) - 1)] ?? null;
}

/** An operation belongs to the side on which its node was when it was asked. */
function sidesOf(
  operations: readonly ScoredOperation[],
  intervals: readonly StableInterval[],
  groups: ScoredRun['groups'],
): SideTally[] {
  type Found = { readonly side: ScoredSide; lasted: number; readonly operations: ScoredOperation[] };
  const found = new Map<string, Found>();
  for (const { from, until, sides } of intervals) {
    for (const side of sides) {
      const key = side.nodes.join(' ');
      const known = found.get(key) ?? { side, lasted: 0, operations: [] };
      known.lasted += until - from;
      found.set(key, known);
    }
  }
  for (const operation of operations) {
    const side = intervalAt(intervals, operation.invoked)?.sides.find(({ nodes }) =>
      nodes.includes(operation.node),
    );
    if (side !== undefined) found.get(side.nodes.join(' '))?.operations.push(operation);
  }
  return [...found.values()].map(({ side, lasted, operations: asked }) => {
    return { name: nameOf(side, groups), nodes: side.nodes, lasted, tally: tallyOf(asked) };
  });
}

/** A side by its groups, with how many of a group there are where it is not all of them. */
function nameOf({ nodes, groups: on }: ScoredSide, groups: ScoredRun['groups']): string {
  if (nodes.length === 1 || on.length === 0) return nodes.join(' + ');
  const parts = on.map((name) => {
    const members = groups.find((group) => group.name === name)?.nodes ?? [];
    const here = members.filter((node) => nodes.includes(node));
    return here.length === members.length ? name : `${name} (${here.length} of ${members.length})`;
  });
  return parts.join(' + ');
}

/** The last interval that had started by `at`, so a request sent at the instant of a partition falls within it. */
function intervalAt(intervals: readonly StableInterval[], at: number): StableInterval | undefined {
  let low = 0;
  let high = intervals.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((intervals[middle] as StableInterval).from <= at) low = middle + 1;
    else high = middle;
  }
  return intervals[low - 1];
}

/** The times during which something held, those that touch joined. */
function intervalsOf(
  intervals: readonly StableInterval[],
  holds: (interval: StableInterval) => boolean,
): Interval[] {
  const found: { from: number; until: number }[] = [];
  for (const interval of intervals) {
    if (!holds(interval) || interval.until === interval.from) continue;
    const last = found.at(-1);
    if (last !== undefined && last.until === interval.from) last.until = interval.until;
    else found.push({ from: interval.from, until: interval.until });
  }
  return found;
}

function changesOf(intervals: readonly StableInterval[]): { at: number; keys: number }[] {
  return intervals.flatMap(({ from, diverged }, index) =>
    intervals[index - 1]?.diverged === diverged ? [] : [{ at: from, keys: diverged }],
  );
}

function conflictsOf(intervals: readonly StableInterval[]): Scorecard['conflicts'] {
  let opened = 0;
  let merged = 0;
  let before = 0;
  for (const { conflicts } of intervals) {
    opened += Math.max(0, conflicts - before);
    merged += Math.max(0, before - conflicts);
    before = conflicts;
  }
  return { opened, merged };
}
