import { rolesOf, type LessonPlan } from '../../shared/teaching/plan.ts';

/** Each phone is a frame with a page of its own. Bots play any further roles. */
const PHONES_MAX = 5;

/** How many phones one person needs to play every card of a lesson. The class seats the lesson's roles first. */
export function phonesFor(plan: LessonPlan, nodes: number): number {
  // The way to a goal may lead through any node.
  return Math.min(PHONES_MAX, plan.lesson.goal === undefined ? rolesOf(plan).length : nodes);
}
