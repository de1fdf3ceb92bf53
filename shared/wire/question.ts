import * as v from 'valibot';
import { DecidingRequest } from '../teaching/deciding-request.ts';
import { Count, type ServerEvent } from './event.ts';

/** What is asked for: a choice, a number, or that the class makes something happen. */
export const QuestionKind = v.picklist(['choice', 'number', 'goal']);

/** The number that is asked for. `found`: the right one, once the run has given it. */
export const NumberView = v.strictObject({
  min: Count,
  max: Count,
  unit: v.string(),
  found: v.nullable(v.number()),
});

/** The question that the class is asked, whole. Until it is revealed nothing in it depends on what others chose. */
export const QUESTION_EVENT = {
  roles: ['student', 'instructor', 'screen'],
  schema: v.strictObject({
    question: v.nullable(
      v.strictObject({
        /** Questions of a classroom count from 1. */
        number: Count,
        /** The second one comes after talking to neighbours. */
        vote: v.picklist([1, 2]),
        text: v.string(),
        kind: QuestionKind,
        /** What answers are counted by: for a number a few spans, and for a goal nothing. */
        choices: v.array(v.string()),
        span: v.nullable(NumberView),
        is: v.picklist(['open', 'closed', 'revealed', 'graded']),
        /** Whether the run will say who was right; else it is an opinion. */
        gradable: v.boolean(),
        /** The student's own choice, by its place from 0, or their number. */
        mine: v.nullable(Count),
        /** How many have answered, of how many; null for students. */
        answered: v.nullable(v.strictObject({ count: Count, of: Count })),
        /** How often each choice was taken, vote by vote; null before the reveal, but for the instructor. */
        counts: v.nullable(v.array(v.array(Count))),
        /** Graded: in how many clusters each choice came true, or the goal; for a student in their own alone. */
        right: v.nullable(v.array(Count)),
        /** Graded: whether the student's own answer was right; null where nobody can say. */
        isRight: v.nullable(v.boolean()),
        /** Graded: the operation that decided it; null where nobody tried. */
        by: v.nullable(DecidingRequest),
        /** Graded: why it came out so, where somebody has explained that. */
        why: v.nullable(v.string()),
      }),
    ),
  }),
  text: 'The current question, sent in full on every change; null when there is none.',
} as const satisfies ServerEvent;
