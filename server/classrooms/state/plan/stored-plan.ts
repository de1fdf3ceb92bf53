import * as v from 'valibot';
import { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { Count } from '#shared/wire/event.ts';

/** What has happened to a row. A row without a record is to come. The times are those of `ClassRow`. */
const RowRecord = v.strictObject({
  id: v.string(),
  state: v.picklist(['to-come', 'running', 'done', 'left-out']),
  startedAt: v.optional(Count),
  endedAt: v.optional(Count),
  spentMs: v.optional(Count),
  /** The page of its PDF that the class has come to. Without it, the row is at the page at which it opens. */
  page: v.optional(Count),
  /** The row was left before this page of its PDF, and opens there. It keeps that while it is to come or left out. */
  resumesAt: v.optional(Count),
  /** A student has answered or sent a request in this round or lesson, or the round has shown a result. */
  hasActivity: v.optional(v.literal(true)),
  /** The class had the lesson that replaces Three regions. */
  isReplaced: v.optional(v.literal(true)),
  /** The class began after this round of the live class, so the later rounds keep their numbers. */
  keepsNumber: v.optional(v.literal(true)),
  /** The row was added to repeat another, so it is removed again if nothing happens in it. */
  isRepetition: v.optional(v.literal(true)),
});
export type RowRecord = v.InferOutput<typeof RowRecord>;

/** A class's copy of its plan, and what has happened to its rows. */
export const StoredPlan = v.strictObject({
  teachingPlan: TeachingPlan,
  /** The teacher has chosen no plan, and this one is the meeting of a core part that they started. */
  isImplied: v.optional(v.literal(true)),
  /** Before this implied plan, the class had parts of another core meeting. */
  hasPredecessor: v.optional(v.literal(true)),
  /** In the order in which the rows were started or left out. */
  records: v.array(RowRecord),
  /** The IDs of the rows on the wall. `act`: the round, comparison or lesson. `index`: of the question. */
  onWall: v.strictObject({
    act: v.optional(v.string()),
    slides: v.optional(v.string()),
    question: v.optional(v.strictObject({ row: v.string(), index: Count })),
  }),
  /** The rows that were on the wall before five nodes, and to which the class can return. */
  interrupted: v.optional(
    v.strictObject({ act: v.exactOptional(v.string()), slides: v.exactOptional(v.string()) }),
  ),
  /** The current act is only a lobby to join in, because the plan has not reached a round or a lesson. */
  isInOpeningLobby: v.optional(v.literal(true)),
  /** See `ClassRow`. It is that of `onWall.act`. */
  shareLeft: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(1))),
  /** See `PlanClock`. `isStopped`: by Finish for today. */
  clock: v.optional(
    v.strictObject({
      startedAt: v.number(),
      minutes: Count,
      lastStepAt: Count,
      row: v.optional(v.string()),
      isStopped: v.optional(v.literal(true)),
    }),
  ),
});
export type StoredPlan = v.InferOutput<typeof StoredPlan>;

/** The plan that a class followed during an act. */
export type ActPlan = Pick<TeachingPlan, 'id' | 'title'>;

/** Up to release 3.0.0, an act had such a note for the teacher's slides. `at`: when they began. */
const SlidesNote = v.strictObject({
  title: v.string(),
  at: Count,
  pages: v.optional(v.strictObject({ first: Count, last: Count })),
});
export type SlidesNote = v.InferOutput<typeof SlidesNote>;

export const StoredActPlan = v.object({
  ...v.pick(TeachingPlan, ['id', 'title']).entries,
  slides: v.optional(v.array(SlidesNote)),
});
