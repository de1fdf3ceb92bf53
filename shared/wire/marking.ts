import * as v from 'valibot';
import { Count, type ServerEvent } from './event.ts';

/** Closes and grades these questions of the `unmarked` event, without moving the lesson. Other numbers are ignored. */
export const MarkAnswersCue = v.strictObject({
  kind: v.literal('mark-answers'),
  questions: v.pipe(v.array(Count), v.maxLength(100)),
});

const UnmarkedQuestion = v.strictObject({ number: Count, text: v.string(), outlastsAct: v.boolean() });
export type UnmarkedQuestion = v.InferOutput<typeof UnmarkedQuestion>;

/**
 * The answered questions that get no marks if the act ends now, unless the `mark-answers` cue comes first.
 * `outlastsAct`: a poll that stays on the screens if free play follows. Not sent before the first question.
 */
export const UNMARKED_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({ questions: v.array(UnmarkedQuestion) }),
} as const satisfies ServerEvent;
