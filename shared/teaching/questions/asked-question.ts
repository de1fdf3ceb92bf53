import * as v from 'valibot';
import { Reason } from '#shared/boards/canvas/prediction.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { LevelSchema } from '#shared/practice/levels.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { DecidingRequest } from './deciding-request.ts';
import { Phrase } from './phrase.ts';
import { Question } from './question.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** The right answer for one cluster, and the operation that decided it. `right` is null if nothing did. */
export const ClusterGrade = v.strictObject({
  right: v.nullable(v.number()),
  by: v.nullable(DecidingRequest),
  /** For a goal that was reached: the IDs of the last few operations that show it, oldest first. */
  witness: v.optional(v.array(v.string())),
  /** The mechanism behind the answer, or the reason why there is none. */
  why: v.optional(v.string()),
  /** For the guide's questions: the sentences of `why`. */
  phrases: v.optional(v.array(Phrase)),
  /** For a canvas prediction: the facts behind `why`. */
  reason: v.optional(Reason),
  /** Nothing that the question is about happened after it was asked, so the run before it was graded. */
  isPast: v.optional(v.literal(true)),
});
export type ClusterGrade = v.InferOutput<typeof ClusterGrade>;

/** A cluster when a question was asked: its virtual time, and whether a fault already stood. */
const ClusterMoment = v.strictObject({
  at: Whole,
  isBroken: v.boolean(),
  /** How many operations it had. Those just before and just after a question can have the same virtual time. */
  operations: v.optional(Whole),
  /** Its last entry. */
  seq: v.optional(Whole),
});
export type ClusterMoment = v.InferOutput<typeof ClusterMoment>;
export const RUN_START: ClusterMoment = { at: 0, isBroken: false, seq: 0 };

/** `people`: the voters, if the question has several sittings. Without it, all voters belong to the one sitting. */
const VoteSitting = v.strictObject({ at: Whole, voters: Whole, people: v.optional(v.array(v.string())) });
export type VoteSitting = v.InferOutput<typeof VoteSitting>;

/** A practice case, with all that counting its votes takes, so that no later generator can change them. */
const AskedCase = v.strictObject({
  practiceCase: v.strictObject({ skill: v.picklist(SKILL_IDS), level: LevelSchema, case: v.unknown() }),
  /** A stored vote has one bit for each of them, the lowest for the first. */
  items: v.array(v.union([v.string(), v.number()])),
  form: v.picklist(['one', 'set']),
  /** The English label of the empty answer, if that is allowed. */
  none: v.optional(v.string()),
  /** The whole case in English words. */
  statement: v.string(),
});
export type AskedCase = v.InferOutput<typeof AskedCase>;

const VOTING = {
  question: Question,
  is: v.picklist(['open', 'closed', 'revealed', 'graded']),
  /** Each person's answer: alone, and then after discussion. */
  votes: v.pipe(v.array(v.record(v.string(), Whole)), v.minLength(1), v.maxLength(2)),
  /** Like `votes`, for those who left before the vote closed. They earn marks, but are in no total. */
  untallied: v.optional(v.array(v.record(v.string(), Whole))),
};

/** A question that a class was asked, with its answers. Clusters are named by recording ID, people by person ID. */
export const AskedQuestion = v.strictObject({
  question: VOTING.question,
  /** The request ID of the cue that asked it. */
  ref: RequestId,
  /** Which question of which act's lesson it is; null for a poll. */
  role: v.nullable(
    v.strictObject({ act: Whole, kind: v.picklist(['prediction', 'apply', 'fork', 'ballot', 'exercise']) }),
  ),
  /** For a fork: its slide, the option that the lesson now follows, and all that were played, the first one first. */
  fork: v.optional(v.strictObject({ slide: Whole, chosen: v.nullable(Whole), played: v.array(Whole) })),
  /** For an exercise: its slide, the sizes of an answer's parts, and the votes marked right (null if it has no marks). */
  exercise: v.optional(
    v.strictObject({
      slide: Whole,
      sizes: v.array(Whole),
      rightVotes: v.nullable(v.array(Whole)),
      /** By vote: what is wrong with those that have the right choice. Without it, a general text says so. */
      mistakes: v.optional(v.record(v.string(), v.string())),
    }),
  ),
  /** For a poll that interrupts a round: the question beneath it, and the act and round in which it was covered. */
  covers: v.optional(v.strictObject({ index: Whole, act: Whole, round: Whole })),
  /** The right vote, if it is known from the start and no run decides it. Revealing the question then grades it. */
  key: v.optional(v.number()),
  practice: v.optional(AskedCase),
  /** The index of the question that this one asks again. It earns no marks. */
  repeats: v.optional(Whole),
  /** In a lesson or round that is given again: the index at which the class was first asked this question. */
  firstAttempt: v.optional(Whole),
  is: VOTING.is,
  votes: VOTING.votes,
  untallied: VOTING.untallied,
  /** Only in stored classes: the prediction that a goal has replaced, with the votes that programs gave. */
  replaced: v.optional(v.strictObject(VOTING)),
  /** When people voted, and how many: a vote can stay open from one week to the next. Without it, the act's time stands in. */
  sittings: v.optional(v.array(VoteSitting)),
  /** Only in stored classes: when a goal was graded, in milliseconds since 1970. */
  gradedAt: v.optional(Whole),
  askedAt: v.record(v.string(), ClusterMoment),
  grades: v.record(v.string(), ClusterGrade),
  /** Clusters in which extra requests or faults led to another outcome than the one that was graded. */
  changed: v.array(v.string()),
});
export type AskedQuestion = v.InferOutput<typeof AskedQuestion>;
export type Quiz = Pick<AskedQuestion, 'key' | 'practice' | 'repeats'>;
export type QuestionRole = NonNullable<AskedQuestion['role']>;

/** Every question of a class in order, and the index of the one on the screens. */
export type Questions = { readonly asked: readonly AskedQuestion[]; readonly shown: number | null };
