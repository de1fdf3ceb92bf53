import * as v from 'valibot';
import type { Entry } from '#shared/sequence/entries.ts';
import { Count, uncheckedSchema, type ClientEvent, type ServerEvent } from './event.ts';
import type { QUESTION_EVENT } from './question.ts';
import type { CaseView, QuizView } from './quiz.ts';
import { Reply } from './refusals.ts';

export const SequencePosition = v.strictObject({ entry: Count, step: Count });

/** Shows an earlier screen of the class's sequence. Null returns to the present. It is no cue, because a teacher leafs faster than cues may come. */
export const SHOW_EARLIER_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({ position: v.nullable(SequencePosition) }),
  reply: Reply({}),
  limit: { perSecond: 10, burst: 30 },
} as const satisfies ClientEvent;

/** The sequence up to its last ending. It seldom changes, so a page turn does not send it again. */
export const EARLIER_MEETINGS_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({ entries: v.array(uncheckedSchema<Entry>()) }),
} as const satisfies ServerEvent;

export const SEQUENCE_EVENT = {
  roles: ['instructor'],
  schema: v.strictObject({
    /** Those after the last ending. */
    entries: v.array(uncheckedSchema<Entry>()),
    /** Where the class is. Null if that has no entry, and so comes after all of them. */
    present: v.nullable(SequencePosition),
    /** Null while the wall shows the present. */
    lookingAt: v.nullable(SequencePosition),
    /** The IDs of the entries that have the answer to a lesson, round or question which the class is repeating. */
    spoilers: v.array(Count),
  }),
} as const satisfies ServerEvent;

type QuestionView = NonNullable<v.InferOutput<typeof QUESTION_EVENT.schema>['question']>;

/** What the wall needs to draw an earlier entry. A page comes as the `shownPage` of the event `classroom`. */
export type EarlierContent =
  | { readonly kind: 'title' }
  | { readonly kind: 'question'; readonly question: QuestionView & { readonly quiz?: QuizView } }
  | { readonly kind: 'case'; readonly case: CaseView }
  /** `chapter`: of the class's story. */
  | { readonly kind: 'result'; readonly chapter: object }
  /** The round or lesson is still running, beneath slides or a question. */
  | { readonly kind: 'running' };

export type EarlierScreen = {
  readonly entry: Entry;
  readonly step: number;
  readonly content: EarlierContent;
};

/** Null while the wall shows the present. All other events keep describing the present. */
export const EARLIER_SCREEN_EVENT = {
  roles: ['screen'],
  schema: v.strictObject({ screen: v.nullable(uncheckedSchema<EarlierScreen>()) }),
} as const satisfies ServerEvent;
