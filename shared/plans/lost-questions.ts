import { hasSameContent, type ClassRow } from './class-rows.ts';
import type { PlanItem, TeachingPlan } from './teaching-plan.ts';

/**
 * The class's unasked questions that `replacement` lacks. They are compared by content, because a question that was
 * reworded in the class's copy keeps its ID.
 */
export function questionsLostBy(replacement: TeachingPlan, rows: readonly ClassRow[]): PlanItem[] {
  return rows
    .filter(({ item, state }) => item.kind === 'question' && (state === 'to-come' || state === 'left-out'))
    .map(({ item }) => item)
    .filter((question) => !replacement.items.some((other) => hasSameContent(other, question)));
}
