import { partitionsIn, waitedForHeal, zonesIn } from './network/partitions.ts';
import type { Json } from '#shared/base/json.ts';
import type { Table } from '#shared/base/table.ts';
import { anomaliesOf } from '#shared/checker/anomalies.ts';
import { ANOMALY_KINDS } from '#shared/checker/anomaly.ts';
import { checkParts } from '#shared/checker/check.ts';
import { CONSISTENCIES, type Consistency } from '#shared/checker/consistencies.ts';
import type { Operation } from '#shared/checker/history.ts';
import { timeOf, type Judgement, type CheckOptions } from '#shared/checker/judgement.ts';
import {
  availabilityResult,
  score,
  type TargetResult,
  type ServiceTargets,
  type Scorecard,
  type StableInterval,
} from '#shared/checker/scorecard.ts';
import { servedAs, type ServiceOutcome } from '#shared/checker/served.ts';
import { isCorrectRefusal, markOf } from '#shared/describe/outcome.ts';
import { describeDamage, type Damage } from './damage.ts';
import { coverageGapOf, type CoverageGap } from './coverage.ts';
import { idsWith, type Fates } from './fates/model.ts';
import { fateText } from './fates/fate-text.ts';
import { resolveHeader } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import { judgeableOf, type Judgeable } from '#shared/histories/judgeable.ts';
import {
  dataOperations,
  type NodeId,
  type OperationKind,
  type OperationRecord,
} from '#shared/sim/operation.ts';

/** The input of the analysis: a run's operations, the cluster's states over time, and its final state. */
export type AnalysedRun = {
  readonly header: Header;
  readonly operations: readonly OperationRecord[];
  readonly intervals: readonly StableInterval[];
  readonly groups: readonly { readonly name: string; readonly nodes: readonly NodeId[] }[];
  /** The values that replicas hold of each key; null while the run goes on. */
  readonly held: Readonly<Table<readonly Json[]>> | null;
  readonly fates: Fates;
  /** What decisions by hand have done to the replicas, which no history shows. */
  readonly damage?: readonly Damage[];
};

/** The verdict of one model on a run. Operations are named by their ids. */
export type ConsistencyVerdict = {
  readonly consistency: Consistency;
  readonly verdict: Judgement['verdict'];
  readonly reason: string;
  /** The instant at which it broke, virtual milliseconds. */
  readonly at: number | null;
  readonly story: string | null;
  readonly witness: readonly string[];
};

export const RUN_ANOMALY_KINDS = [
  ...ANOMALY_KINDS,
  'concurrent values',
  'two leaders',
  'copies differ',
  'overdraft',
] as const;

/** An anomaly, described in plain words. `at`: when it first became detectable, in virtual milliseconds. */
export type RunAnomaly = {
  readonly kind: (typeof RUN_ANOMALY_KINDS)[number];
  readonly at: number;
  readonly story: string;
  readonly operations: readonly string[];
};

/** Everything the judge says of a run. */
export type RunJudgement = {
  readonly verdicts: readonly ConsistencyVerdict[];
  readonly anomalies: readonly RunAnomaly[];
  readonly scorecard: Scorecard;
  readonly targets: { readonly availability: TargetResult | null; readonly window: TargetResult | null };
  /** Keys of which no rule says what is right, each with the reason. */
  readonly untested: Judgeable['untested'];
  /** Set if no anomaly was found, but the run hardly tested for one. */
  readonly gap: CoverageGap | null;
  readonly fates: Fates;
  readonly stale: readonly string[];
  readonly lost: readonly string[];
  /** The reads that show a change applied twice, and those that show a write that failed. */
  readonly overcounted: readonly string[];
  readonly dirty: readonly string[];
  /** Operations that got no answer in time or only after a heal, and those at nodes that did not run: these count for nothing. */
  readonly late: readonly string[];
  readonly down: readonly string[];
};

/** Operations that wait for somebody else: for a lock to be given back, for a change. */
export const PATIENT: readonly OperationKind[] = ['lock', 'watch'];

/** There may be thousands of one kind, and every one counts in the scorecard. */
const EVERY = Infinity;
/** How many of a kind the panel tells. */
const REPORTED_MAX = 20;

/** Findings that take long in a long run: everything but the verdicts and the plain counts. */
export type Findings = Pick<
  RunJudgement,
  'anomalies' | 'untested' | 'stale' | 'lost' | 'overcounted' | 'dirty'
> & {
  readonly window: TargetResult | null;
};

/** Judges a run by definition: every model, every anomaly, and the counts. */
export function judge(run: AnalysedRun, targets: ServiceTargets): RunJudgement {
  const { counted, verdictOn } = examine(run, targets, { findsEarliest: true });
  return { ...counted, verdicts: CONSISTENCIES.map(verdictOn) };
}

/** A run whose anomalies are found and counted. A model is checked when its verdict is first asked for. */
export type Examination = {
  readonly counted: Omit<RunJudgement, 'verdicts'>;
  readonly verdictOn: (consistency: Consistency) => ConsistencyVerdict;
};

/** A lesson asks only whether a model holds, and must stay within its work budget, so it leaves `options` out. */
export function examine(
  run: AnalysedRun,
  targets: ServiceTargets,
  options: Pick<CheckOptions, 'findsEarliest'> = {},
): Examination {
  const judgeable = judgeableOf({ header: run.header, operations: dataOperations(run.operations) });
  const counted = count(run, find(run, judgeable, targets, REPORTED_MAX), targets);
  const verdicts: Partial<Record<Consistency, ConsistencyVerdict>> = {};
  const bounded = { ...options, ...(targets.window === null ? {} : { bound: targets.window }) };
  return { counted, verdictOn: (model) => (verdicts[model] ??= verdictOf(run, judgeable, bounded, model)) };
}

/** Everything that can be found in a run without asking any model for a verdict. */
export function findIn(run: AnalysedRun, targets: ServiceTargets, maxPerKind = REPORTED_MAX): Findings {
  const operations = dataOperations(run.operations);
  return find(run, judgeableOf({ header: run.header, operations }), targets, maxPerKind);
}

/** Counts a run, with what was found in it. */
export function count(
  { operations, intervals, groups, fates }: AnalysedRun,
  { window, ...found }: Findings,
  { availability }: ServiceTargets,
): Omit<RunJudgement, 'verdicts'> {
  const stale = new Set(found.stale);
  const lost = new Set(found.lost);
  const asked = dataOperations(operations);
  const answered = asked.map((one) => (isCorrectRefusal(one) ? { ...one, class: 'ok' as const } : one));
  const requests = answered.map(({ node, kind, invoked, returned, class: outcome }) => {
    return { node, invoked, returned, class: outcome, isPatient: PATIENT.includes(kind) };
  });
  const partitions = partitionsIn(intervals);
  const served = servedAs(requests, intervals).map((outcome, index): ServiceOutcome => {
    const [request, operation] = [requests[index], asked[index]];
    if (outcome === 'fail' && operation !== undefined) return markOf(operation);
    const isHeldUp = request !== undefined && !request.isPatient && waitedForHeal(request, partitions);
    return outcome === 'ok' && isHeldUp ? 'late' : outcome;
  });
  const idsOf = (wanted: ServiceOutcome) =>
    asked.flatMap(({ id }, index) => (served[index] === wanted ? [id] : []));
  const scorecard = score({
    operations: answered.map(({ id, node, invoked, returned, class: outcome }, index) => {
      const took = outcome === 'ok' && returned !== null ? returned - invoked : null;
      const isStale = stale.has(id);
      return { node, invoked, served: served[index] ?? 'open', took, isStale, isLost: lost.has(id) };
    }),
    intervals,
    groups,
  });
  const kept = availability === null ? null : availabilityResult(scorecard.everybody, availability);
  return {
    ...found,
    fates,
    gap: found.anomalies.length > 0 ? null : coverageGapOf(asked, intervals),
    scorecard,
    late: idsOf('late'),
    down: idsOf('down'),
    targets: { availability: kept, window },
  };
}

function find(
  run: AnalysedRun,
  judgeable: Judgeable,
  { window }: ServiceTargets,
  maxPerKind: number,
): Findings {
  const { held, fates } = run;
  const operations = dataOperations(run.operations);
  const idOf = ({ at }: Operation): string => operations[at]?.id ?? '';
  const ending = { held, since: settledSince(run.intervals) };
  const found = judgeable.parts.flatMap(({ history }) => anomaliesOf(history, EVERY, ending));
  const stale = found.filter(({ kind }) => kind === 'stale read' || kind === 'resurrected delete');
  // Reads alone cannot tell a lost write from a late one, but nothing else is known about a student's program.
  const { isExternal = false } = resolveHeader(run.header).system;
  const reported = found.filter(({ kind }) => isExternal || kind !== 'lost acknowledged write');
  const anomalies = [
    ...reported.map(({ kind, story, operations: shown }): RunAnomaly => {
      return { kind, at: knownAt(shown), story, operations: shown.map(idOf).filter((id) => id !== '') };
    }),
    ...lostWrites(operations, fates),
    ...concurrentValues(operations),
    ...(run.damage ?? [])
      .filter(({ kind }) => !reported.some((anomaly) => anomaly.kind === kind))
      .map((damage): RunAnomaly => {
        return {
          kind: damage.kind,
          at: damage.at,
          story: describeDamage(damage),
          operations: damage.operations,
        };
      }),
  ];
  const readsIn = (wanted: RunAnomaly['kind']): string[] =>
    found
      .flatMap(({ kind, operations: shown }) => (kind === wanted ? shown : []))
      .flatMap((operation) => (operation.kind === 'read' ? idOf(operation) : []));
  return {
    anomalies: firstOfEach(anomalies, maxPerKind),
    untested: judgeable.untested,
    stale: [...new Set(stale.flatMap((anomaly) => anomaly.operations.slice(-1).map(idOf)))],
    lost: idsWith(fates, 'lost'),
    overcounted: readsIn('done twice'),
    dirty: readsIn('dirty read'),
    window: window === null ? null : windowResult(judgeable, window),
  };
}

function verdictOf(
  run: AnalysedRun,
  { parts }: Judgeable,
  options: CheckOptions,
  consistency: Consistency,
): ConsistencyVerdict {
  const operations = dataOperations(run.operations);
  const judgement = checkParts(parts, consistency, { ...options, cuts: partitionsIn(run.intervals) });
  const { verdict, reason, story = null, witness = [] } = judgement;
  const at = verdict === 'violated' ? timeOf(judgement) : null;
  const named = witness.flatMap((operation) => operations[operation.at]?.id ?? []);
  return { consistency, verdict, reason, at, story, witness: named };
}

/** Since when all running nodes have been connected and have held the same; infinite where they do not yet. */
function settledSince(intervals: readonly StableInterval[]): number {
  const last = intervals.findLastIndex((one) => zonesIn(one).length > 1 || one.diverged > 0);
  return last === -1 ? -Infinity : (intervals[last + 1]?.from ?? Infinity);
}

function lostWrites(operations: readonly OperationRecord[], fates: Fates): RunAnomaly[] {
  const lost = operations.filter(({ id }) => fates.get(id)?.fate === 'lost');
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  return lost.map((write) => {
    const cause = byId.get(fates.get(write.id)?.cause ?? '');
    return {
      kind: 'lost acknowledged write',
      at: write.returned ?? write.invoked,
      story: `On ${write.node}, ${fateText(write, 'lost', cause)}`,
      operations: [write.id],
    };
  });
}

/** When all of these had returned, as far as they did. */
function knownAt(operations: readonly Operation[]): number {
  return operations.reduce((time, { call, ret }) => Math.max(time, ret === Infinity ? call : ret), 0);
}

/** A read of several values: nobody had told the writers of each other. */
function concurrentValues(operations: readonly OperationRecord[]): RunAnomaly[] {
  return operations.flatMap((operation): RunAnomaly[] => {
    const { id, node, kind, key, returned, result } = operation;
    const values = result?.values ?? [];
    if (kind !== 'read' || returned === null || values.length < 2) return [];
    const story = `${node} read ${values.length} conflicting values of ${key} at ${(returned / 1000).toFixed(2)} s: ${values.map((value) => JSON.stringify(value)).join(' and ')}.`;
    return [{ kind: 'concurrent values', at: returned, story, operations: [id] }];
  });
}

function firstOfEach(anomalies: readonly RunAnomaly[], maxPerKind: number): RunAnomaly[] {
  const counts = new Map<string, number>();
  return [...anomalies]
    .sort((a, b) => a.at - b.at)
    .filter(({ kind }) => {
      const count = (counts.get(kind) ?? 0) + 1;
      counts.set(kind, count);
      return count <= maxPerKind;
    });
}

function windowResult({ parts }: Judgeable, bound: number): TargetResult {
  const RESULTS = { ok: 'kept', violated: 'broken', unknown: 'unknown', vacuous: 'not tested' } as const;
  return RESULTS[checkParts(parts, 'bounded-staleness', { bound }).verdict];
}
