import * as v from 'valibot';
import { Count } from './event.ts';

/** How far a class has come, as `GET /api/classrooms/CODE/progress` returns it. Times are ISO 8601. */
export const ClassProgress = v.object({
  id: v.string(),
  name: v.nullable(v.string()),
  opened: v.nullable(v.string()),
  /** When students last answered or played. Null if they never did, or did so under release 0.7.0 or earlier. */
  lastTaught: v.nullable(v.string()),
  /** When its latest meeting began. Null if it has had none since release 1.1.0. */
  lastMeeting: v.nullable(v.string()),
  students: Count,
  isOver: v.boolean(),
  /** The IDs of the lessons and live rounds that it has had, oldest first. */
  given: v.array(v.string()),
  /** The IDs of the live class's set-ups whose result it has seen. */
  revealedSetups: v.array(v.string()),
  /** The IDs of the skills of which it was asked a case. */
  askedSkills: v.array(v.string()),
  /** The furthest part of the core course that it has begun, if any. */
  furthest: v.nullable(v.string()),
  /** The lesson or live round that is on its wall. Null in free play. */
  current: v.nullable(v.object({ part: v.string(), isFinished: v.boolean() })),
});
export type ClassProgress = v.InferOutput<typeof ClassProgress>;
