import * as v from 'valibot';
import type { Prediction } from '#shared/boards/canvas/prediction.ts';
import type { PracticeCase } from '#shared/practice/cases.ts';
import type { Answer } from '#shared/practice/skill.ts';
import type { CaseTally } from '#shared/teaching/questions/case-votes.ts';
import type { QuestionPhrases } from '#shared/teaching/questions/phrase.ts';
import type { SlideContent } from '#shared/teaching/slide.ts';
import type { TextScope } from '#shared/text/scope.ts';
import { Count, uncheckedSchema, type ClientEvent, type ServerEvent } from './event.ts';
import type { PointRule } from './points.ts';
import type { LiveMark } from './question.ts';
import { Reply } from './refusals.ts';

/** The practice case on the screens. */
export type CaseView = {
  /** Cases and questions are numbered together, from 1. */
  readonly number: number;
  /** The second one comes after talking to neighbours. */
  readonly vote: 1 | 2;
  readonly is: 'open' | 'closed' | 'graded';
  readonly practiceCase: PracticeCase;
  /** The student's latest answer. */
  readonly mine: Answer | null;
  /** As in the event `question`. */
  readonly pointFor?: PointRule;
  readonly mark?: LiveMark;
  /** How many have answered in this vote, of how many; null for students. */
  readonly answered: { readonly count: number; readonly of: number } | null;
  /** Null until it is graded, except for the instructor. */
  readonly key: Answer | null;
  /** One for each vote. Null for students, and for a wall until it is graded. */
  readonly tallies: readonly CaseTally[] | null;
};

/** What a lesson showed with a question. */
export type QuestionPicture = Pick<Extract<SlideContent, { kind: 'question' }>, 'given' | 'scene'>;

/** A question that is asked again. */
export type RepeatView = QuestionPicture & {
  /** The number of the earlier question. */
  readonly of: number;
  /** Of the earlier question's lesson. */
  readonly textScope: TextScope;
  /** As in the events `prediction` and `phrases`. */
  readonly prediction?: Prediction;
  readonly phrases?: QuestionPhrases;
  /** The count for each choice in the earlier question's first vote. Null until it is graded, except for the instructor. */
  readonly before: readonly number[] | null;
};

/** A question whose right answer is known from the start. */
export type QuizView = {
  /** The right choice or number. Null until it is graded, except for the instructor. */
  readonly key: number | null;
  readonly repeat: RepeatView | null;
};

const ITEMS_MAX = 16;
const Item = v.union([v.pipe(v.string(), v.maxLength(40)), Count]);

/**
 * Answers the `case` with that number by the chosen items, in any order. An empty list means “none of them”. The last
 * answer of each vote counts.
 */
export const ANSWER_CASE = {
  roles: ['student'],
  schema: v.strictObject({ question: Count, answer: v.pipe(v.array(Item), v.maxLength(ITEMS_MAX)) }),
  reply: Reply({}),
  limit: { perSecond: 2, burst: 10 },
} as const satisfies ClientEvent;

/**
 * The practice case on the screens, or null. While there is one, `question` is null. Only the instructor gets its `key`
 * and `tallies` before it is graded. Not sent before the first case.
 */
export const CASE_EVENT = {
  roles: ['student', 'instructor', 'screen'],
  schema: v.strictObject({ case: v.nullable(uncheckedSchema<CaseView>()) }),
} as const satisfies ServerEvent;

/**
 * Says that the `question` with that number has a known right answer, because it was asked with a `key` or by
 * `ask-again`. Only the instructor gets the `key`, and a repeated question's earlier votes, before it is graded. Sent
 * before that `question`, and again when a picture is ready.
 */
export const QUIZ_EVENT = {
  roles: ['student', 'instructor', 'screen'],
  schema: v.strictObject({ question: Count, quiz: uncheckedSchema<QuizView>() }),
} as const satisfies ServerEvent;
