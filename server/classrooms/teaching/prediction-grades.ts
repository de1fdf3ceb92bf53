import type { Table } from '#shared/base/table.ts';
import { isRight } from '#shared/teaching/questions/answers.ts';
import type { AskedQuestion, ClusterGrade } from '#shared/teaching/questions/asked-question.ts';
import type { Evidence } from '#shared/teaching/grading/facts.ts';
import type { Graded } from '#shared/teaching/slides/kind.ts';
import { predictionOf } from '#shared/teaching/questions/lesson-questions.ts';
import type { LessonPlan } from '#shared/teaching/planning/plan.ts';
import { faultPeriod } from '#shared/teaching/rehearsal/rehearsal.ts';
import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import { sinceAsked, type GradedCluster, type Grader } from './grader.ts';
import type { LessonRehearsal } from './lesson-rehearsal.ts';
import type { ScriptPlayer } from './script-player.ts';

const UNDECIDED: ClusterGrade = { right: null, by: null };

interface PredictionSources {
  readonly plan: LessonPlan;
  readonly asked: AskedQuestion | null;
  readonly players: () => readonly ScriptPlayer[];
  readonly rehearsal: LessonRehearsal;
  readonly grader: Grader;
}

/**
 * Everybody is graded by the teacher's answer, or else by the rehearsal, that is, on the question as it was asked. Only a
 * goal is each cluster's own.
 */
export async function gradePrediction({
  plan,
  asked,
  players,
  rehearsal,
  grader,
}: PredictionSources): Promise<Graded> {
  const { teacherAnswer } = plan.lesson;
  if (teacherAnswer !== undefined) {
    const stated = players().map(({ cluster }) => [cluster.id, { right: teacherAnswer, by: null }] as const);
    return { grades: Object.fromEntries(stated), changed: [] };
  }
  const question = predictionOf(plan.lesson);
  const summary = await rehearsal.latest;
  const scripted = { right: summary?.answer ?? null, by: summary?.decidedBy ?? null };
  const isGoal = question.goal !== undefined;
  const grades: Table<ClusterGrade> = {};
  const open: GradedCluster[] = [];
  for (const player of players()) {
    const { cluster } = player;
    if (isGoal) {
      const known = asked?.grades[cluster.id];
      grades[cluster.id] = known?.right === 0 ? known : UNDECIDED;
      if (known?.right !== 0) open.push(sinceAsked(cluster, asked?.askedAt));
      continue;
    }
    grades[cluster.id] = scripted;
    if (scripted.right !== null && !hasOwnEnding(plan, player)) continue;
    const faults =
      player.timeline === undefined ? scriptedFaults(plan, player) : (asked?.askedAt[cluster.id]?.at ?? 0);
    open.push({ cluster, period: { faults } });
  }
  const found = await grader.grade(question, open, await rehearsal.otherRuns());
  const changed: string[] = [];
  for (const { cluster } of open) {
    const own = found[cluster.id];
    // A run that is too large to grade must not keep the class from its result.
    if (own === undefined) continue;
    if (isGoal || scripted.right === null) grades[cluster.id] = own;
    else if (own.right === null || !isRight(question, own.right, scripted.right)) changed.push(cluster.id);
  }
  return { grades, changed };
}

/** The script's period of faults, in the cluster's own time. */
export function scriptedFaults(plan: LessonPlan, { timeline }: ScriptPlayer): Evidence['faults'] {
  const { from, until } = faultPeriod(plan, MAIN_RUN);
  const offset = timeline?.offset ?? 0;
  return { from: from + offset, until: until + offset };
}

/** Whether a cluster has left the script and played it to the end. */
function hasOwnEnding(plan: LessonPlan, { progress }: ScriptPlayer): boolean {
  if (progress === null || progress.next < plan.steps.length) return false;
  // Students' own decisions are meant to change the run.
  return plan.isByHand ? progress.isDisturbed : !progress.isExact;
}
