import * as v from 'valibot';
import { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import { SetupIdSchema } from '#shared/boards/setups.ts';
import { Count } from './event.ts';

const Mark = v.object({
  /** Whether the vote before any discussion was right. */
  first: v.nullable(v.boolean()),
  /** Whether the last vote was right. */
  final: v.boolean(),
  hasPoint: v.boolean(),
  /** The number of the question in an earlier attempt from which this mark is carried over. */
  carriedFrom: v.optional(Count),
});
export type Mark = v.InferOutput<typeof Mark>;

/** A lesson or a round, however often it was given, or the instructor's own questions. Practice cases are `polls` with the ID `cases`. */
export const ClassPart = v.object({
  id: v.string(),
  kind: v.picklist(['lesson', 'round', 'polls']),
  /** A lesson has a title, a ready round a set-up, and free play a system and a workload. */
  title: v.optional(v.string()),
  setup: v.optional(SetupIdSchema),
  /** For a round of the live class: the steps that the teacher chose, if not all. */
  paintingSteps: v.optional(PaintingSteps),
  system: v.optional(v.string()),
  workload: v.optional(v.string()),
  /** When students answered or played, in milliseconds since 1970. */
  times: v.array(Count),
  /** When each meeting began in which they did. */
  meetings: v.array(Count),
});
export type ClassPart = v.InferOutput<typeof ClassPart>;

export const CASES_PART_ID = 'cases';

/** The query parameters that limit a gradebook's time. */
export const SCOPE_TIMES = ['from', 'until', 'meetingsFrom', 'meetingsUntil'] as const;

/** What a gradebook covers; by default, everything. Times are milliseconds since 1970, and each end is excluded. */
export type GradebookScope = {
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  /** These choose whole meetings, by when they began. */
  readonly meetingsFrom?: number | undefined;
  readonly meetingsUntil?: number | undefined;
  readonly parts?: readonly string[] | undefined;
};

/** Each student's marks, as `GET /api/classrooms/CODE/gradebook` returns them to the instructor. */
export const Gradebook = v.object({
  counts: v.picklist(['first', 'last', 'any']),
  /** When each began, in milliseconds since 1970. Null if nothing says. */
  meetings: v.array(v.nullable(Count)),
  /** The questions that were graded. */
  questions: v.array(
    v.object({
      number: Count,
      /** A title; null for a poll. */
      lesson: v.nullable(v.string()),
      part: v.optional(v.string()),
      text: v.string(),
      isCounted: v.boolean(),
      /** The vote that earns the point. */
      vote: v.picklist(['first', 'last']),
      /** It is a prediction, and any answer earns its point. */
      isForAnswering: v.optional(v.literal(true)),
      /** The teacher has changed its right answer, its marked vote, or whether it counts. */
      isCorrected: v.optional(v.literal(true)),
      /** A cluster reaches it together, and nobody gives a first answer. */
      isGoal: v.optional(v.literal(true)),
      /** It was graded again in a later attempt, whose column has each student's mark that counts. */
      isSuperseded: v.optional(v.literal(true)),
    }),
  ),
  /** The questions outside lessons that were answered but not graded, and any other that counts without a right answer. */
  polls: v.optional(v.array(v.object({ number: Count, text: v.string(), isCounted: v.boolean() }))),
  parts: v.optional(v.array(ClassPart)),
  students: v.array(
    v.object({
      name: v.string(),
      studentId: v.optional(v.string()),
      /** One for each question; null without an answer. */
      marks: v.array(v.nullable(Mark)),
      total: Count,
      /** One for each meeting. */
      attended: v.array(v.boolean()),
      /** The numbers of the polls and questions that they answered without getting a mark. */
      unmarked: v.optional(v.array(Count)),
      /** The numbers of the counted questions whose point the teacher has given. */
      given: v.optional(v.array(Count)),
      /** The IDs of the parts in which they answered or played. */
      tookPart: v.optional(v.array(v.string())),
      /** The teacher has to confirm the row, or separate its records. */
      needsCheck: v.optional(v.literal(true)),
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
      /** The index of the gradebook's row that has this record's marks. */
      row: Count,
      /** The record into which the teacher has combined or confirmed this one. */
      combinedInto: v.optional(v.string()),
      /** The student's seat, if they have one. */
      seat: v.optional(v.object({ cluster: v.string(), node: v.string() })),
    }),
  ),
});
export type StudentRecord = v.InferOutput<typeof StudentRecords>['students'][number];
