import { isTaught, type ClassRow } from '#shared/plans/class-rows.ts';
import type { PlanItem } from '#shared/plans/teaching-plan.ts';
import { itemKindText, itemTitle } from '#shared/plans/titles.ts';

/** It never quotes a question, because the class may see the console before that is asked. */
export function shortTitleOf(row: PlanItem): string {
  return row.kind === 'question' ? itemKindText(row) : itemTitle(row);
}

/** It quotes an unasked question only on a screen that the class does not see. */
export function rowTitleOf(row: ClassRow, isPresenting: boolean): string {
  return isPresenting && !isTaught(row) ? shortTitleOf(row.item) : itemTitle(row.item);
}
