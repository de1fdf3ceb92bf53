import * as v from 'valibot';
import { Count } from './event.ts';

/** Each student's marks, as `GET /api/classrooms/CODE/gradebook` returns them to the instructor. */
export const Gradebook = v.object({
  /** The questions that were graded. */
  questions: v.array(
    v.object({
      number: Count,
      /** A title; null for a poll. */
      lesson: v.nullable(v.string()),
      text: v.string(),
      /** Its lesson was repeated, and only the last result counts. */
      isSuperseded: v.optional(v.literal(true)),
    }),
  ),
  students: v.array(
    v.object({
      name: v.string(),
      studentId: v.optional(v.string()),
      /** One for each question; null without an answer. `first` is the vote before any discussion. */
      marks: v.array(v.nullable(v.object({ first: v.nullable(v.boolean()), final: v.boolean() }))),
    }),
  ),
});
export type Gradebook = v.InferOutput<typeof Gradebook>;
