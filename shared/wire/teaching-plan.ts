import * as v from 'valibot';
import type { ClassRow } from '#shared/plans/class-rows.ts';
import type { PlanClock } from '#shared/plans/clock.ts';
import { PageNumber } from '#shared/plans/pdf-pages.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { uncheckedSchema, type ServerEvent } from './event.ts';
import { WantedPages } from './slide-pages.ts';

/** The ID of an item or a row of the class's plan. A cue that has one starts that row. */
export const ItemId = v.pipe(v.string(), v.maxLength(64));

export const PLAN_CUES = [
  /**
   * Starts a row that needs no other cue: slides, the comparison, or a lobby that is already open. Null ends the slides.
   * `page`: slides that are to come open there, and the pages before it do not count as shown.
   */
  v.strictObject({ kind: v.literal('plan-item'), item: v.nullable(ItemId), page: v.optional(PageNumber) }),
  /**
   * `leave-out-earlier`: all rows above this one that are to come. `bring-back`: a row that is left out, or running slides.
   * `finish-by-title`: running slides whose PDF no console has are done, although none of their pages was shown.
   */
  v.strictObject({
    kind: v.literal('plan-row'),
    move: v.picklist(['leave-out', 'leave-out-earlier', 'bring-back', 'finish-by-title']),
    item: ItemId,
  }),
] as const;
export type RowMove = v.InferOutput<(typeof PLAN_CUES)[1]>['move'];

/** A class's plan, and what it has had. The plan has the right answers, so only the instructor gets it. */
export const PLAN_STANDING = {
  /** Null if the class has no stored plan, and has not begun the core course. */
  teachingPlan: v.nullable(uncheckedSchema<TeachingPlan>()),
  rows: v.array(uncheckedSchema<ClassRow>()),
  /** The IDs of the items with a row that is running or done, oldest first. */
  started: v.array(v.string()),
  /** Whether the teacher is showing their own slides. */
  isPaused: v.boolean(),
  /** The lobby on the wall is only there for joining, because the plan has not reached a round or a lesson. */
  isInOpeningLobby: v.boolean(),
  /** The IDs of the lessons and live rounds that it has had, oldest first. */
  given: v.array(v.string()),
  /** The IDs of the live class's set-ups whose result it has seen. */
  revealedSetups: v.array(v.string()),
};

/** `clock`: null before the meeting's first part, and after Finish for today. `now`: the server's time, in milliseconds since 1970. */
export const TEACHING_PLAN_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({
    ...PLAN_STANDING,
    clock: v.nullable(uncheckedSchema<PlanClock>()),
    wantedPages: v.optional(WantedPages),
    now: v.number(),
  }),
} as const satisfies ServerEvent;
