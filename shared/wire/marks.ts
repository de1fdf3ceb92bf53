import * as v from 'valibot';
import { Count } from './event.ts';
import { ClassPart } from './gradebook.ts';
import { Cell, CountedVote, PointRule } from './points.ts';
import { PersonId } from './watch.ts';

/** What the teacher has changed about one question. `right`: the `votes` of every choice that is right. */
export const QuestionCorrection = v.strictObject({
  isCounted: v.optional(v.boolean()),
  right: v.optional(v.array(Count)),
  vote: v.optional(CountedVote),
});
export type QuestionCorrection = v.InferOutput<typeof QuestionCorrection>;

/**
 * Why a column does not count unless the teacher says so. `not-shown`: it left the wall before the class saw its right
 * answer. `undecided`: the run gave no right answer. `repeated`: a later column has taken its place.
 */
export const Exclusion = v.picklist([
  'open',
  'not-shown',
  'undecided',
  'opinion',
  'goal',
  'what-if',
  'asked-again',
  'repeated',
]);
export type Exclusion = v.InferOutput<typeof Exclusion>;

const ColumnChoice = v.object({
  text: v.string(),
  /** The stored votes that this choice stands for. They mean nothing outside a correction's `right`. */
  votes: v.array(Count),
  /** How many rows gave it as their first answer, and as their last. */
  first: Count,
  last: Count,
  isRight: v.boolean(),
  /** Whether it is right without the teacher's correction. */
  isKey: v.boolean(),
});
export type ColumnChoice = v.InferOutput<typeof ColumnChoice>;

export const MarksColumn = v.object({
  number: Count,
  /** The index of the meeting in which it was first answered. */
  meeting: Count,
  kind: v.picklist(['round', 'lesson', 'goal', 'case', 'own']),
  /** The ID of its part. */
  part: v.string(),
  /** A title; null outside lessons. */
  lesson: v.nullable(v.string()),
  text: v.string(),
  isCounted: v.boolean(),
  /** Null if it counts by default. */
  exclusion: v.nullable(Exclusion),
  /** The number of the later column that has taken its place. */
  repeatedBy: v.optional(Count),
  /** It can count for right answers only once the teacher has ticked them. */
  needsKey: v.boolean(),
  /** Its clusters had different right answers, and each student is marked by their own. */
  hasKeyPerCluster: v.boolean(),
  hasSecondVote: v.boolean(),
  vote: CountedVote,
  /** None for a goal. */
  choices: v.array(ColumnChoice),
  correction: v.optional(QuestionCorrection),
  /** How many rows the correction's `right` has made right, and how many wrong. */
  keyChange: v.optional(v.object({ gained: Count, lost: Count })),
});
export type MarksColumn = v.InferOutput<typeof MarksColumn>;

/** What a later device has done that the teacher should see: it has another name or ID, or its answer lowers a cell. */
export const RowCheck = v.picklist(['name', 'id', 'answer']);
export type RowCheck = v.InferOutput<typeof RowCheck>;

export const MarksRow = v.object({
  /** The record that gives the row its name, and by which a correction names the row. */
  person: v.string(),
  /** That record, and those of the student's other devices. */
  records: v.array(v.string()),
  name: v.string(),
  studentId: v.optional(v.string()),
  total: Count,
  /** A `CELL` for each column. */
  cells: v.string(),
  /** An `ATTENDANCE` for each meeting. */
  attendance: v.string(),
  /** Empty unless the teacher has to confirm or separate one of its records. */
  checks: v.array(RowCheck),
  /** The teacher has said that this is not the student whose name or ID it has. */
  isSeparated: v.optional(v.literal(true)),
});
export type MarksRow = v.InferOutput<typeof MarksRow>;

/** What `GET` and `PATCH /api/classrooms/CODE/marks` return. */
export const MarksTable = v.object({
  counts: PointRule,
  /** How many columns count. */
  outOf: Count,
  /** When each began, in milliseconds since 1970. Null if nothing says. */
  meetings: v.array(v.object({ began: v.nullable(Count) })),
  parts: v.array(ClassPart),
  /** By meeting, and within one by number. */
  columns: v.array(MarksColumn),
  /** In the order in which the students joined. */
  rows: v.array(MarksRow),
  /** A message for each query parameter that was ignored because it is malformed. */
  warnings: v.optional(v.array(v.string())),
});
export type MarksTable = v.InferOutput<typeof MarksTable>;

/** One row's answers to one column, as text. Both are null without an answer, and for a goal. */
export const RowAnswer = v.object({
  number: Count,
  cell: Cell,
  first: v.nullable(v.string()),
  last: v.nullable(v.string()),
  /** The right answers; none if they are unknown. */
  right: v.array(v.string()),
  /** The number of the earlier column from which these answers are carried over. */
  carriedFrom: v.optional(Count),
});
export type RowAnswer = v.InferOutput<typeof RowAnswer>;

/** One time that a student joined. */
const RowRecord = v.object({
  person: v.string(),
  name: v.string(),
  studentId: v.optional(v.string()),
  /** What the teacher has decided. `confirmed`: the server had put it into this row too. */
  correction: v.optional(v.picklist(['combined', 'confirmed', 'separated'])),
  /** Whether this device is shown the answers of the row's other devices. */
  seesRow: v.boolean(),
  checks: v.array(RowCheck),
  /** The numbers of the columns in which its answer lowers the cell. */
  lowers: v.array(Count),
});
export type RowRecord = v.InferOutput<typeof RowRecord>;

/** What `GET /api/classrooms/CODE/marks?person=` returns. `answers` has one entry for each column of the table. */
export const RowDetails = v.object({
  row: MarksRow,
  records: v.array(RowRecord),
  answers: v.array(RowAnswer),
});
export type RowDetails = v.InferOutput<typeof RowDetails>;

/** The body of `PATCH /api/classrooms/CODE/marks`. What is left out stays as it is, and null undoes a correction. */
export const MarkingPatch = v.strictObject({
  counts: v.nullish(PointRule),
  /** By question number. */
  questions: v.optional(
    v.record(
      v.pipe(v.string(), v.regex(/^[1-9]\d{0,5}$/, 'must be the number of a question, such as 7')),
      v.nullable(
        v.strictObject({
          isCounted: v.nullish(v.boolean()),
          right: v.nullish(v.pipe(v.array(Count), v.minLength(1, 'must name at least one right answer'))),
          vote: v.nullish(CountedVote),
        }),
      ),
    ),
  ),
  /** By record: the `person` of the row to which it belongs. Its own ID gives it a row of its own. */
  rows: v.optional(v.record(PersonId, v.nullable(PersonId))),
});
export type MarkingPatch = v.InferOutput<typeof MarkingPatch>;

/** A student's own row. It leaves out the uncounted questions whose right answer the class has not seen. */
export const OwnMarks = v.object({
  counts: PointRule,
  total: Count,
  outOf: Count,
  /** The row has answers from other devices, which this one is not shown until the teacher confirms it. */
  isPartial: v.boolean(),
  answers: v.array(
    v.object({
      ...RowAnswer.entries,
      text: v.string(),
      isCounted: v.boolean(),
      hasPoint: v.boolean(),
      vote: CountedVote,
      /** What the teacher has changed: whether it counts, its right answer, or the vote that is marked. */
      corrected: v.array(v.picklist(['isCounted', 'right', 'vote'])),
    }),
  ),
});
export type OwnMarks = v.InferOutput<typeof OwnMarks>;
