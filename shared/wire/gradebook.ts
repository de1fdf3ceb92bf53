import * as v from 'valibot';
import { SetupIdSchema } from '#shared/boards/setups.ts';
import { Count } from './event.ts';

const Mark = v.object({
  /** Whether the vote before any discussion was right. */
  first: v.nullable(v.boolean()),
  final: v.boolean(),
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
  system: v.optional(v.string()),
  workload: v.optional(v.string()),
  /** When students answered or played, in milliseconds since 1970. */
  times: v.array(Count),
  /** When each meeting began in which they did. */
  meetings: v.array(Count),
  /** It has no marked question, so taking part counts as one answer. */
  countsAsAnswer: v.optional(v.literal(true)),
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
  /** The questions that were graded. */
  questions: v.array(
    v.object({
      number: Count,
      /** A title; null for a poll. */
      lesson: v.nullable(v.string()),
      part: v.optional(v.string()),
      text: v.string(),
      /** A cluster reaches it together, and nobody gives a first answer. */
      isGoal: v.optional(v.literal(true)),
      /** It was graded again in a later attempt, whose column has each student's mark that counts. */
      isSuperseded: v.optional(v.literal(true)),
    }),
  ),
  /** The questions outside lessons that were answered but not graded. */
  polls: v.optional(v.array(v.object({ number: Count, text: v.string() }))),
  parts: v.optional(v.array(ClassPart)),
  students: v.array(
    v.object({
      name: v.string(),
      studentId: v.optional(v.string()),
      /** One for each question; null without an answer. */
      marks: v.array(v.nullable(Mark)),
      /** The numbers of the polls and questions that they answered without getting a mark. */
      unmarked: v.optional(v.array(Count)),
      /** The IDs of the parts in which they answered or played. */
      tookPart: v.optional(v.array(v.string())),
      /** They joined several times under this name, and not always with an ID. */
      isCombinedByName: v.optional(v.literal(true)),
    }),
  ),
  /** A message for each query parameter that was ignored because it is malformed. */
  warnings: v.optional(v.array(v.string())),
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
      /** The student's seat, if they have one. */
      seat: v.optional(v.object({ cluster: v.string(), node: v.string() })),
    }),
  ),
});
export type StudentRecord = v.InferOutput<typeof StudentRecords>['students'][number];
