import * as v from 'valibot';
import { PdfPages } from '#shared/plans/pdf-pages.ts';
import { Count } from './event.ts';
import { PastQuestion } from './past-question.ts';
import { QuizCue } from './quiz-cues.ts';

/** A question that many students got wrong. The counts are those of the gradebook's `first`. */
export const MissedQuestion = v.object({
  question: PastQuestion,
  answered: Count,
  right: Count,
  commonestWrong: v.object({
    /** A choice's index, or a number. */
    answer: Count,
    count: Count,
    /** In an exercise: the choice is right, and the mistake is in the rest of the answer. */
    hasRightChoice: v.boolean(),
  }),
  /** The first votes of the last time that it was asked again. */
  again: v.optional(v.object({ answered: Count, right: Count })),
  /** It was asked beside a slide or picture, which is not shown when it is asked again. */
  keptPicture: v.optional(v.literal(true)),
  /** The cue that asks it again, or asks a fresh case of the same kind. */
  followUp: v.optional(QuizCue),
});
export type MissedQuestion = v.InferOutput<typeof MissedQuestion>;

/** The marks that one question gave when it was asked. A goal has no first answer, so `right` have reached it. */
export const QuestionScore = v.object({ number: Count, isGoal: v.boolean(), answered: Count, right: Count });
export type QuestionScore = v.InferOutput<typeof QuestionScore>;

/** What a class did in one meeting. If that went on into another plan, there is one for each. */
export const HeldMeeting = v.object({
  /** When it began, in milliseconds since 1970. Null if no recording says. */
  at: v.nullable(Count),
  /** The plan that it followed. Null if it had only free play, or lessons outside any plan. */
  plan: v.nullable(v.object({ id: v.string(), title: v.string() })),
  acts: v.array(Count),
  /** What the wall showed, in order, by the IDs that the story's chapters name. `pdf`: the pages that it had on it. */
  entries: v.array(v.object({ id: Count, pdf: v.optional(PdfPages) })),
  /** How many students were there. Attendance is taken only once somebody answers or plays. */
  students: Count,
});
export type HeldMeeting = v.InferOutput<typeof HeldMeeting>;

/** The quorums that students designed last, if most of them allow a stale read. */
export const UnsafeDesigns = v.object({ designs: Count, unsafe: Count, followUp: QuizCue });
export type UnsafeDesigns = v.InferOutput<typeof UnsafeDesigns>;

/** What `GET /api/classrooms/CODE/overview` returns to the instructor. It has nobody's name, and counts each student once. */
export const ClassOverview = v.object({
  missed: v.array(MissedQuestion),
  scores: v.array(QuestionScore),
  meetings: v.array(HeldMeeting),
  unsafeDesigns: v.optional(UnsafeDesigns),
  /** False if the server has a password, so that only the class's own students can open its replay. */
  isReplayPublic: v.boolean(),
});
export type ClassOverview = v.InferOutput<typeof ClassOverview>;
