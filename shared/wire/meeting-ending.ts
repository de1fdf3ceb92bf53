import * as v from 'valibot';
import { Count, uncheckedSchema, type ServerEvent } from './event.ts';
import { PastQuestion } from './past-question.ts';

/** What a meeting has shown. It names nobody. */
export const MeetingEnding = v.strictObject({
  /** Its comparison, or else its last result, as a chapter of the class's story. */
  result: v.nullable(uncheckedSchema<object>()),
  /** Of the questions whose answer it has seen, the one that most students got wrong at first. */
  missed: v.nullable(v.strictObject({ question: PastQuestion, answered: Count, right: Count })),
});
export type MeetingEnding = v.InferOutput<typeof MeetingEnding>;

/** Sent when the teacher finishes for today: see the cue `saved-notice`. */
export const MEETING_ENDING_EVENT = {
  roles: ['screen'],
  schema: MeetingEnding,
} as const satisfies ServerEvent;
