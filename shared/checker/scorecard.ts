// Availability, latency and divergence statistics of a run, for the cluster, each group and each partition side.

import type { ServiceOutcome } from './served.ts';

/** What the scorecard needs to know about an operation. Times are virtual milliseconds. */
export type ScoredOperation = {
  readonly node: string;
  readonly invoked: number;
  /** How the request counts for availability, as served.ts classifies it. */
  readonly served: ServiceOutcome;
  /** Its latency, or null if it did not succeed. */
  readonly took: number | null;
  /** A read of a value that was overwritten before the read began. */
  readonly isStale: boolean;
  /** An acknowledged write that no replica has kept. */
  readonly isLost: boolean;
};

/**
 * One side of a network partition, or the whole cluster: nodes that could reach each other, and their groups' names.
 */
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
  /** Only while cuts divide the nodes otherwise than `sides`, as a partial partition does: how they divide them. */
  readonly zones?: readonly (readonly string[])[];
  /** True when the same data could be written on more than one side. */
  readonly isSplit: boolean;
  /** The number of keys on which replicas differ, and of keys with concurrent values. */
  readonly diverged: number;
  readonly conflicts: number;
};

export type ScoredRun = {
  readonly operations: readonly ScoredOperation[];
  readonly intervals: readonly StableInterval[];
  readonly groups: readonly { readonly name: string; readonly nodes: readonly string[] }[];
};

/** Statistics for the operations of a set of nodes. Each operation is counted under one outcome. */
export type Tally = Readonly<Record<ServiceOutcome, number>> & {
  /** The share counted as `ok`, from 0 to 1, of all that are not pending (`open`) or `down`. Null if none. */
  readonly availability: number | null;
  /** Latency of successful operations (nearest rank), in virtual milliseconds. Null if none succeeded. */
  readonly median: number | null;
  readonly p99: number | null;
  /** The numbers of stale reads and of lost acknowledged writes, which are also counted under an outcome. */
  readonly stale: number;
  readonly lost: number;
};

export type Interval = { readonly from: number; readonly until: number };

/** A named set of nodes with its tally. A side also has `lasted`: how long it existed, in virtual milliseconds. */
export type GroupTally = { readonly name: string; readonly nodes: readonly string[]; readonly tally: Tally };
export type SideTally = GroupTally & { readonly lasted: number };

export type Scorecard = {
  readonly everybody: Tally;
  readonly groups: readonly GroupTally[];
  /** Every side that existed, in order of first appearance. */
  readonly sides: readonly SideTally[];
  /** When no side accepted writes, and when more than one side accepted writes to the same data. */
  readonly withoutQuorum: readonly Interval[];
  readonly splitBrain: readonly Interval[];
  /** The longest period in which replicas differed, in virtual milliseconds. */
  readonly longestDivergence: number;
  /** The number of diverged keys, at each time that it changed. */
  readonly divergence: readonly { readonly at: number; readonly keys: number }[];
  /** How often the number of keys with concurrent values rose and fell by one. */
  readonly conflicts: { readonly opened: number; readonly merged: number };
};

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
  /** The minimum share of successful operations, from 0 to 1. */
  readonly availability: number | null;
  /** How stale a read may be, in virtual milliseconds. */
  readonly window: number | null;
};

/** Whether a service target was met. `unknown`: a checker could not decide. */
export type TargetResult = 'kept' | 'broken' | 'not tested' | 'unknown';

/** Whether the availability target was met. It is not tested if no operation counts for availability. */
export function availabilityResult({ availability }: Tally, promised: number): TargetResult {
  if (availability === null) return 'not tested';
  return availability >= promised ? 'kept' : 'broken';
}

export function countOf({ ok, fail, info, late, open, down }: Tally): number {
  return ok + fail + info + late + open + down;
}

export function totalDuration(intervals: readonly Interval[]): number {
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
  const requests = counts.ok + counts.fail + counts.info + counts.late;
  times.sort((a, b) => a - b);
  return {
    ...counts,
    availability: requests === 0 ? null : counts.ok / requests,
    median: percentile(times, 50),
    p99: percentile(times, 99),
  };
}

/** The nearest-rank percentile of sorted numbers. */
function percentile(sorted: readonly number[], percent: number): number | null {
  return sorted[Math.max(0, Math.ceil((percent * sorted.length) / 100) - 1)] ?? null;
}

/** An operation counts for the side that its node was on when it was invoked. */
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
  return [...found.values()].map(({ side, lasted, operations: requests }) => {
    return { name: nameOf(side, groups), nodes: side.nodes, lasted, tally: tallyOf(requests) };
  });
}

/** Names a side after its groups, with a count for any only partly on it. A lone node or groupless side: its nodes. */
function nameOf({ nodes, groups: sideGroups }: ScoredSide, groups: ScoredRun['groups']): string {
  if (nodes.length === 1 || sideGroups.length === 0) return nodes.join(' + ');
  const parts = sideGroups.map((name) => {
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

/** The periods in which a condition held, with adjacent ones merged. */
function intervalsOf(
  intervals: readonly StableInterval[],
  condition: (interval: StableInterval) => boolean,
): Interval[] {
  const found: { from: number; until: number }[] = [];
  for (const interval of intervals) {
    if (!condition(interval) || interval.until === interval.from) continue;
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
