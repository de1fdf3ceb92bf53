import * as v from 'valibot';
import { Prediction } from '#shared/boards/canvas/prediction.ts';
import { VOTE_SUBJECTS } from '#shared/boards/canvas/votes.ts';
import { LevelSchema } from '#shared/practice/levels.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { DecidingRequest } from '#shared/teaching/questions/deciding-request.ts';
import { QuestionPhrases } from '#shared/teaching/questions/phrase.ts';
import { Count } from './event.ts';
import { QuestionKind } from './question.ts';

/** A question that a class was asked, as `GET /api/classrooms/CODE/questions` returns it. */
export const PastQuestion = v.object({
  /** Questions of a classroom count from 1. */
  number: Count,
  /** The act that decided it or, failing that, in which it was asked. */
  act: v.optional(Count, 1),
  /** The lesson that asked it. */
  lesson: v.nullable(v.string()),
  lessonTitle: v.nullish(v.string(), null),
  /** The language of its lesson, unless that is English, and what a translation calls keys and values. */
  language: v.optional(v.string()),
  names: v.optional(v.record(v.string(), v.string())),
  /** By language: digests of the lesson's lines, from which a page tells the language of each. */
  lineDigests: v.optional(v.record(v.string(), v.string())),
  /** Only in a translation: the text under which its marks are kept. */
  sourceText: v.optional(v.string()),
  /** Its lesson was repeated, and only the last result counts towards a score. */
  isSuperseded: v.optional(v.literal(true)),
  text: v.string(),
  kind: QuestionKind,
  /** The labels under which answers are counted: a few ranges for a number, none for a goal. */
  choices: v.array(v.string()),
  unit: v.string(),
  gradable: v.boolean(),
  /** In how many clusters each choice, or the goal, came true. For a student, only their own cluster counts. */
  right: v.array(Count),
  /** The number that the run produced. */
  found: v.nullable(v.number()),
  /** The operation that decided it. Null if nobody tried. */
  by: v.nullable(DecidingRequest),
  /** What the lesson's pictures call the node of `by`, if they have a name for it. */
  byName: v.optional(v.string()),
  why: v.nullable(v.string()),
  /** For a canvas prediction: its rule and reason as facts. */
  prediction: v.optional(Prediction),
  /** For the guide's questions: `text`, `choices` and `why` as messages. */
  phrases: v.optional(QuestionPhrases),
  /** For a vote on the canvas: what it was about. */
  about: v.optional(v.picklist(VOTE_SUBJECTS)),
  /** For a practice case: the case, and the items behind each of `choices`. Those are the right answer and all that were given. */
  practice: v.optional(
    v.object({
      practiceCase: v.object({ skill: v.picklist(SKILL_IDS), level: LevelSchema, case: v.unknown() }),
      answers: v.array(v.array(v.union([v.string(), v.number()]))),
    }),
  ),
  /** The number of the question that this one asked again. It earns no mark, so `isRight` is null. */
  repeats: v.optional(Count),
  /** A student's own answer in each vote: a choice's index, or a number. Null for everyone else. */
  mine: v.nullable(v.array(v.nullable(Count))),
  /** Whether their last answer was right, by the teacher's correction if there is one. Null if that cannot be determined. */
  isRight: v.nullable(v.boolean()),
  /** For an exercise whose choice they had right: what is wrong with the rest of their answer. */
  mistake: v.optional(v.string()),
  /** The class's answers in each vote. Only for the instructor. */
  votes: v.nullable(
    v.array(
      v.object({
        counts: v.array(Count),
        /** How many were right, of those whose answer could be graded. */
        right: Count,
        graded: Count,
        /** Who picked each choice. Null unless the instructor requests names. */
        names: v.nullable(v.array(v.array(v.string()))),
      }),
    ),
  ),
});
export type PastQuestion = v.InferOutput<typeof PastQuestion>;
export const PastQuestions = v.object({ questions: v.array(PastQuestion) });
