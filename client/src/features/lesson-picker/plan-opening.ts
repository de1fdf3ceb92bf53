import { OPENING_ROUNDS } from '#shared/lessons/courses.ts';
import { firstSetupOf, openingOf, rowsOf, type ActRow } from '#shared/plans/rows.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { draftToTeach } from '../browser-data/stored-drafts.ts';
import type { ConsoleRequest } from '../own-classes/go-to-console.ts';

/** What a class can be opened with. */
export type FirstPart = Extract<ConsoleRequest, { readonly kind: 'lesson' | 'setup' | 'free-play' }>;

/** What a new class opens with. `item`: the plan's row that this starts, unless earlier rows come first. */
export type PlanOpening = { readonly part: FirstPart; readonly item?: string | undefined };

export function openingOfPlan(plan: TeachingPlan): PlanOpening {
  const rows = rowsOf(plan);
  const opening = openingOf(rows);
  const part = opening && firstPartOf(opening);
  if (part === null) return { part: { kind: 'setup', setup: OPENING_ROUNDS[0].setup } };
  return { part, item: opening === rows[0] ? opening?.id : undefined };
}

/** Null for an own lesson whose draft this browser does not have. */
function firstPartOf(item: ActRow): FirstPart | null {
  if (item.kind === 'round') return { kind: 'setup', setup: firstSetupOf(item) };
  if (item.kind === 'lesson') return { kind: 'lesson', lesson: item.part };
  const draft = draftToTeach(item.draft);
  return draft && { kind: 'lesson', lesson: draft.lesson, unchecked: draft.unchecked };
}
