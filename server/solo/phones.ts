import { rolesOf, type LessonPlan } from '#shared/teaching/planning/plan.ts';

/** Each phone of a rehearsal is a frame with a page of its own. Bots play any further roles. */
const PHONES_MAX = 5;
/** One on each side of a partition. */
const PHONES_MIN = 2;

/** How many seats one person takes. The class seats the lesson's roles first. `plan`: null in free play. */
export function phonesFor(plan: LessonPlan | null, nodes: number, isSinglePlayer: boolean): number {
  // Any node may lie on the way to a goal.
  if (plan?.lesson.goal !== undefined) return Math.min(nodes, PHONES_MAX);
  if (isSinglePlayer) return 1;
  const roles = plan === null ? 0 : plan.isByHand ? nodes : rolesOf(plan).length;
  return Math.min(nodes, PHONES_MAX, Math.max(PHONES_MIN, roles));
}
