import { observe } from '../../../shared/analysis/observation.ts';
import { BudgetExceeded, withBudget } from '../../../shared/base/work-budget.ts';
import type { StableInterval } from '../../../shared/checker/scorecard.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import type { Recording } from '../../../shared/recording/recording.ts';
import { Replay } from '../../../shared/recording/replay.ts';
import type { ClusterGrade, ClusterMoment } from '../../../shared/teaching/asked-question.ts';
import { describeOperation } from '../../../shared/teaching/deciding-request.ts';
import { needsIntervals, type Evidence, type Runs } from '../../../shared/teaching/facts.ts';
import { evidenceOf, faultsAfter, grade } from '../../../shared/teaching/grading.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import { LESSON_LIMITS } from '../../../shared/teaching/limits.ts';
import { planOf } from '../../../shared/teaching/plan.ts';
import { scopeOf } from '../../../shared/teaching/question-scope.ts';
import type { Question } from '../../../shared/teaching/question.ts';
import { playRun } from '../../../shared/teaching/rehearsal.ts';
import { recordingOf, type RecordedRun } from './recorded-run.ts';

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
  const { simulation, intervals } = replay(recording, run.now, isWatched(question));
  if ('faults' in period) {
    const faults = typeof period.faults === 'number' ? faultsAfter(entries, period.faults) : period.faults;
    return gradeOf(question, runsWith(evidenceOf(simulation, faults, intervals)));
  }
  const { asked } = period;
  const whole = evidenceOf(simulation, faultsAfter(entries, asked.at, asked.isBroken), intervals);
  const { evidence, isPast } = scopeOf(question, asked, whole, entries, intervals);
  return { ...gradeOf(question, runsWith(evidence)), ...(isPast ? { isPast } : {}) };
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
  const own = by.findLast((operation) => operations.has(operation));
  return { right, by: own === undefined ? null : describeOperation(own) };
}

/** Whether the answer depends on how the cluster stood over time. */
function isWatched({ choices = [], number, goal }: Question): boolean {
  const facts = [goal, ...choices.map(({ when }) => when)].filter((fact) => fact !== undefined);
  return facts.some(needsIntervals) || (number?.of !== undefined && 'divergence' in number.of);
}
