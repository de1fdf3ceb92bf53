import { isOwnScene } from '../slides/builder.ts';
import type { LessonPlan } from './lesson-plan.ts';
import { MAIN_RUN } from './scripts.ts';

/** Whether students send requests freely at this slide, to reach the lesson's goal. */
export function isGoalOpen({ lesson, questionSlide, resultSlide }: LessonPlan, index: number): boolean {
  return lesson.goal !== undefined && index >= questionSlide && index < resultSlide;
}

/** Whether the students' own clusters run during this slide. */
export function runsNodes(plan: LessonPlan, index: number): boolean {
  const slide = plan.slides[index];
  return slide !== undefined && (isOwnScene(slide.spec) || isGoalOpen(plan, index));
}

/** Whether phones show their node: while it runs, and during a vote on what it will do. It is paused then, so it gives nothing away. */
export function showsNodes(plan: LessonPlan, index: number): boolean {
  const slide = plan.slides[index];
  if (slide === undefined || runsNodes(plan, index)) return slide !== undefined;
  // After decisions by hand, a question's picture is that of bots.
  const isOwnCluster = slide.run === MAIN_RUN && !slide.isFree && !(plan.isByHand && slide.isPictured);
  return isOwnCluster && ['question', 'fork', 'ballot'].includes(slide.spec.kind);
}
