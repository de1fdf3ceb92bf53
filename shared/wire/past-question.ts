import * as v from 'valibot';
import { DecidingRequest } from '../teaching/deciding-request.ts';
import { Count } from './event.ts';
import { QuestionKind } from './question.ts';

/** A question that a class was asked, as `GET /api/classrooms/CODE/questions` tells it afterwards. */
export const PastQuestion = v.object({
  /** Questions of a classroom count from 1. */
  number: Count,
  /** The lesson that has asked it. */
  lesson: v.nullable(v.string()),
  lessonTitle: v.nullish(v.string(), null),
  text: v.string(),
  kind: QuestionKind,
  /** What answers are counted by: for a number a few spans, and for a goal nothing. */
  choices: v.array(v.string()),
  unit: v.string(),
  gradable: v.boolean(),
  /** In how many clusters each choice came true, or the goal; for a student in their own alone. */
  right: v.array(Count),
  /** The number that came out. */
  found: v.nullable(v.number()),
  /** The operation that decided it; null where nobody has tried. */
  by: v.nullable(DecidingRequest),
  why: v.nullable(v.string()),
  /** A student's own answers, vote by vote: the place of a choice, or a number. Null for everybody else. */
  mine: v.nullable(v.array(v.nullable(Count))),
  /** Whether the last of them was right; null where nobody can say. */
  isRight: v.nullable(v.boolean()),
  /** How the class has answered, vote by vote, for the instructor alone. */
  votes: v.nullable(
    v.array(
      v.object({
        counts: v.array(Count),
        /** How many were right, of those whose answer could be graded. */
        right: Count,
        graded: Count,
        /** Who has taken each choice; null unless the instructor wants names. */
        names: v.nullable(v.array(v.array(v.string()))),
      }),
    ),
  ),
});
export type PastQuestion = v.InferOutput<typeof PastQuestion>;
export const PastQuestions = v.object({ questions: v.array(PastQuestion) });
