import { builtInPlan, MEETING_PLAN_IDS } from './built-in-plans.ts';
import { isSamePart, partOf } from './rows.ts';
import type { TeachingPlan } from './teaching-plan.ts';

/** The meeting of the core course in which a round or a lesson is taught. */
export function meetingOfPart(part: string | null): TeachingPlan | null {
  const meetings = MEETING_PLAN_IDS.map(builtInPlan);
  return meetings.find(({ items }) => items.some((item) => isSamePart(part, partOf(item)))) ?? null;
}
