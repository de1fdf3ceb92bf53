import * as v from 'valibot';
import { Count } from './event.ts';
import { PLAN_STANDING } from './teaching-plan.ts';

/** How far a class has come, as `GET /api/classrooms/CODE/progress` returns it. Times are ISO 8601. */
export const ClassProgress = v.object({
  id: v.string(),
  name: v.nullable(v.string()),
  opened: v.nullable(v.string()),
  /** When students last answered or played. Null if they never did, or if no time was stored. */
  lastTaught: v.nullable(v.string()),
  /** When its latest meeting began. Null if none is stored. */
  lastMeeting: v.nullable(v.string()),
  students: Count,
  isOver: v.boolean(),
  ...PLAN_STANDING,
  /** The IDs of the skills of which it was asked a case. */
  askedSkills: v.array(v.string()),
  /** The lesson or live round that is on its wall. Null in free play. */
  current: v.nullable(v.object({ part: v.string(), isFinished: v.boolean() })),
});
export type ClassProgress = v.InferOutput<typeof ClassProgress>;
