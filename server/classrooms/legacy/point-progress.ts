import type { LessonPlan } from '#shared/teaching/planning/plan.ts';
import { pointAt, pointsOf, type Point } from '#shared/teaching/planning/points.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';

/** A class's position in its lesson, in points instead of slides. */
export type PointProgress = {
  readonly points: readonly Point[];
  /** The current point; -1 in the lobby. */
  readonly index: number;
  /** The next step of the slowest cluster; null unless the point is playing. */
  readonly step: number | null;
};

/** Progress is computed several times a second, and a plan can have thousands of steps. */
const pointsByPlan = new WeakMap<LessonPlan, readonly Point[]>();

export function pointProgress({ plan, position, players }: LessonDriver): PointProgress {
  const points = pointsByPlan.get(plan) ?? pointsOf(plan);
  pointsByPlan.set(plan, points);
  const index = pointAt(points, position.reached);
  const { kind = 'ask', firstStep = 0, stepsEnd = 0 } = points[index] ?? {};
  const steps = players.filter(({ isDone }) => !isDone).map(({ progress }) => progress?.next ?? firstStep);
  const isPlaying = steps.length > 0 && kind !== 'ask' && kind !== 'grade';
  return { points, index, step: isPlaying ? Math.max(firstStep, Math.min(stepsEnd, ...steps)) : null };
}
