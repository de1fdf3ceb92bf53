import { rolesOf, type LessonPlan } from '../../shared/teaching/plan.ts';

/** Each phone is a frame with a page of its own. Bots play any further roles. */
const PHONES_MAX = 5;

/** How many phones one person needs to play every card of a lesson. The class seats the lesson's roles first. */
export function phonesFor(plan: LessonPlan, nodes: number): number {
  // Any node may have a decision to make, or lie on the way to a goal.
  const needsAll = plan.isByHand || plan.lesson.goal !== undefined;
  return Math.min(PHONES_MAX, needsAll ? nodes : rolesOf(plan).length);
}
