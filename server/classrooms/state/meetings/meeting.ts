import * as v from 'valibot';
import { Count } from '#shared/wire/event.ts';
import { PersonId } from '#shared/wire/watch.ts';

/** A meeting ends after this long without an answer or a request. */
export const MEETING_GAP_MS = 3 * 3_600_000;
/** A step so soon after Finish for today belongs to the same meeting. */
export const RESUMES_WITHIN_MS = 15 * 60_000;

/**
 * Who was there while goals were open: by the question's index, and then by the cluster in which they sat. Nobody votes
 * on a goal, so only this says whom it marks.
 */
export const GoalSeats = v.record(v.string(), v.record(v.string(), v.array(PersonId)));
export type GoalSeats = v.InferOutput<typeof GoalSeats>;

/** One time that a class came together. Times are milliseconds since 1970. */
export const Meeting = v.strictObject({
  began: Count,
  lastActive: Count,
  /** The numbers of the acts in which students answered or played. */
  acts: v.array(Count),
  /** Everybody who was there, including latecomers and those who only watched. */
  people: v.array(PersonId),
  goals: GoalSeats,
});
export type Meeting = v.InferOutput<typeof Meeting>;

/** The last Finish for today. No attendance is taken until the teacher teaches on, which is at `endedAt`. */
export const Recess = v.strictObject({ endedAt: v.nullable(Count) });
export type Recess = v.InferOutput<typeof Recess>;

export function isInRecess({ recess }: { readonly recess?: Recess }): boolean {
  return recess?.endedAt === null;
}

/** A machine's date may have been wrong, so a meeting in the far future is not under way either. */
export function isUnderWay({ lastActive }: Meeting, at: number): boolean {
  return Math.abs(at - lastActive) < MEETING_GAP_MS;
}
