import * as v from 'valibot';
import { Count } from './event.ts';

const Mark = v.object({
  /** Whether the vote before any discussion was right. */
  first: v.nullable(v.boolean()),
  final: v.boolean(),
  /** The number of the question in an earlier attempt from which this mark is carried over. */
  carriedFrom: v.optional(Count),
});
export type Mark = v.InferOutput<typeof Mark>;

/** Each student's marks, as `GET /api/classrooms/CODE/gradebook` returns them to the instructor. */
export const Gradebook = v.object({
  /** The questions that were graded. */
  questions: v.array(
    v.object({
      number: Count,
      /** A title; null for a poll. */
      lesson: v.nullable(v.string()),
      text: v.string(),
      /** It was graded again in a later attempt, whose column has each student's mark that counts. */
      isSuperseded: v.optional(v.literal(true)),
    }),
  ),
  /** The instructor's own questions that were answered but not graded. */
  polls: v.optional(v.array(v.object({ number: Count, text: v.string() }))),
  students: v.array(
    v.object({
      name: v.string(),
      studentId: v.optional(v.string()),
      /** One for each question; null without an answer. */
      marks: v.array(v.nullable(Mark)),
      /** The numbers of the polls and questions that they answered without getting a mark. */
      unmarked: v.optional(v.array(Count)),
    }),
  ),
});
export type Gradebook = v.InferOutput<typeof Gradebook>;

/** Everyone whose name a class stores, as `GET /api/classrooms/CODE/students` returns them. */
export const StudentRecords = v.object({
  students: v.array(
    v.object({
      person: v.string(),
      name: v.string(),
      studentId: v.optional(v.string()),
      answers: Count,
      hasLeft: v.boolean(),
    }),
  ),
});
export type StudentRecord = v.InferOutput<typeof StudentRecords>['students'][number];
