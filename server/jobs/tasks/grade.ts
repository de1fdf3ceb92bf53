import { observe } from '#shared/analysis/observation.ts';
import { BudgetExceeded, withBudget } from '#shared/base/work-budget.ts';
import type { StableInterval } from '#shared/checker/scorecard.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import {
  RUN_START,
  type ClusterGrade,
  type ClusterMoment,
} from '#shared/teaching/questions/asked-question.ts';
import { describeOperation } from '#shared/teaching/questions/deciding-request.ts';
import { needsIntervals, type Evidence, type Runs } from '#shared/teaching/grading/facts.ts';
import { explainRequests, faultPeriods, type FaultPeriod } from '#shared/teaching/grading/fault-period.ts';
import { evidenceOf, faultsAfter, grade, since, witnessOf } from '#shared/teaching/grading/grading.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { scopeOf } from '#shared/teaching/questions/question-scope.ts';
import type { Question } from '#shared/teaching/questions/question.ts';
import { playRun } from '#shared/teaching/rehearsal/rehearsal.ts';
import { truncate } from '#shared/teaching/rehearsal/replay-to.ts';
import { recordingOf, type RecordedRun } from './recorded-run.ts';

/** Requests and replicas get this long to finish after a fault. Virtual milliseconds. */
const AFTERMATH_MS = 120_000;
/** Operations that a result's picture has room for. */
const WITNESS_MAX = 4;

/** The part of a cluster's run that counts. */
export type GradedPeriod =
  /** For a poll or a goal: what happened since it was asked; `scopeOf` has the exception. */
  | { readonly asked: ClusterMoment }
  /** The whole run. `faults`: the period that facts call `during`, or the time after which to look for it. */
  | { readonly faults: Evidence['faults'] | number };

/** The runs that facts may name besides the cluster's own. */
export type OtherRuns = {
  readonly lesson: Lesson;
  readonly names: readonly string[];
  readonly engine: number;
};

type Grading = {
  readonly question: Question;
  readonly others: OtherRuns | null;
  readonly clusters: readonly { readonly run: RecordedRun; readonly period: GradedPeriod }[];
  /** Whether to stop at the first cluster that exceeds the work budget. */
  readonly needsAll: boolean;
};

/** What came true in each cluster; null where finding out exceeds the work budget. Throws StoreError. */
export function gradeClusters({ question, others, clusters, needsAll }: Grading): (ClusterGrade | null)[] {
  const runsWith = playOnDemand(others);
  const grades: (ClusterGrade | null)[] = clusters.map(() => null);
  for (const [i, { run, period }] of clusters.entries()) {
    try {
      grades[i] = withBudget(LESSON_LIMITS.work, () => gradeCluster(question, run, period, runsWith));
    } catch (error) {
      if (!(error instanceof BudgetExceeded)) throw error;
      if (needsAll) break;
    }
  }
  return grades;
}

function gradeCluster(
  question: Question,
  run: RecordedRun,
  period: GradedPeriod,
  runsWith: (main: Evidence) => Runs,
): ClusterGrade {
  const recording = recordingOf(run);
  const { entries } = recording;
  const isScoped = question.scope === 'fault' && 'asked' in period;
  const [next] = isScoped ? faultPeriods(recording, period.asked) : [];
  if (next !== undefined) return gradeFault(question, recording, next, run.now, runsWith);
  const { simulation, intervals } = replay(recording, run.now, isWatched(question));
  if ('faults' in period) {
    const faults = typeof period.faults === 'number' ? faultsAfter(entries, period.faults) : period.faults;
    return gradeOf(question, runsWith(evidenceOf(simulation, faults, intervals)));
  }
  const { asked } = period;
  const whole = evidenceOf(simulation, faultsAfter(entries, asked.at, asked.isBroken), intervals);
  const { evidence, isPast } = scopeOf(question, asked, whole, entries, intervals);
  const last = isScoped && isPast ? [...faultPeriods(recording, RUN_START)].at(-1) : undefined;
  const found =
    last === undefined
      ? gradeOf(question, runsWith(evidence))
      : gradeFault(question, recording, last, run.now, runsWith);
  return { ...found, ...(isPast ? { isPast } : {}) };
}

/** Counts are taken as the fault ends. Durations run on, but without the entries that came later. */
function gradeFault(
  question: Question,
  recording: Recording,
  { start, end }: FaultPeriod,
  now: number,
  runsWith: (main: Evidence) => Runs,
): ClusterGrade {
  const measured = question.number?.of ?? {};
  const isCount = 'ops' in measured || 'share' in measured;
  const until = end === null ? now : end.at + (isCount ? 0 : AFTERMATH_MS);
  const { simulation, intervals } = replay(
    truncate(recording, end?.seq ?? Infinity),
    until,
    isWatched(question),
  );
  const whole = evidenceOf(simulation, { from: start.at, until: Infinity }, intervals);
  const evidence = since(whole, intervals, start, end === null);
  const found = gradeOf(question, runsWith(evidence));
  if (!isCount || found.right === null) return found;
  return { ...found, by: null, why: explainRequests(simulation, evidence.operations) };
}

/** Only a run that is watched has to be replayed from its start. */
function replay(
  recording: Recording,
  now: number,
  isWatched: boolean,
): { readonly simulation: Simulation; readonly intervals: readonly StableInterval[] } {
  if (!isWatched) return { simulation: new Replay(recording).seek(now, Infinity), intervals: [] };
  const { simulation, observation } = observe(recording, now);
  return { simulation, intervals: observation.intervals };
}

/** Puts the other runs beside a cluster's own. Each is played once, when a fact first looks at it. */
function playOnDemand(others: OtherRuns | null): (main: Evidence) => Runs {
  if (others === null) return (main) => ({ main });
  const played = new Map<string, Evidence>();
  const play = (name: string): Evidence => {
    // The lesson's check has already bounded this work.
    const run =
      played.get(name) ?? withBudget(Infinity, () => playRun(planOf(others.lesson), name, others.engine));
    played.set(name, run);
    return run;
  };
  return (main) =>
    others.names.reduce<Runs>(
      (runs, name) => Object.defineProperty(runs, name, { enumerable: true, get: () => play(name) }),
      { main },
    );
}

function gradeOf(question: Question, runs: Runs): ClusterGrade {
  const { right, by } = grade(question, runs);
  // Nobody in the cluster has seen the operations of other runs.
  const operations = new Set(runs.main.operations);
  const own = by.filter((operation) => operations.has(operation));
  const last = own.at(-1);
  if (last === undefined) return { right, by: null };
  const witness =
    question.goal &&
    witnessOf(question.goal, runs)
      .slice(-WITNESS_MAX)
      .map(({ id }) => id);
  return { right, by: describeOperation(last), ...(witness && { witness }) };
}

/** Whether the answer depends on how the cluster stood over time. */
function isWatched({ choices = [], number, goal }: Question): boolean {
  const facts = [goal, ...choices.map(({ when }) => when)].filter((fact) => fact !== undefined);
  return facts.some(needsIntervals) || (number?.of !== undefined && 'divergence' in number.of);
}
