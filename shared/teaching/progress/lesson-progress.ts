import * as v from 'valibot';
import type { AskedQuestion, Questions } from '../questions/asked-question.ts';
import { forkAround, forkCounts, forkQuestionIndex, leadingOption, pathOf } from '../planning/forks.ts';
import { Lesson } from '../lesson.ts';
import { planOf, type LessonPlan } from '../planning/plan.ts';
import {
  applyQuestionEvent,
  countedVotes,
  latestOfLesson,
  type IsPresent,
  type QuestionEvent,
} from '../questions/question-events.ts';
import { SlideIds } from '../slide-spec.ts';
import { closeQuestion } from '../slides/events.ts';
import type { SlideEntry } from '../slides/kind.ts';
import { slideKind } from '../slides/kinds.ts';
import { inLessonLanguage } from '../translation/lesson-scope.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/**
 * For a cluster whose time has run freely: it continues at `step`, and its virtual time is `offset` ahead of the
 * script's. With a null offset it runs freely until the next slide.
 */
const Timeline = v.strictObject({ step: Whole, offset: v.nullable(v.pipe(v.number(), v.safeInteger())) });
export type Timeline = v.InferOutput<typeof Timeline>;

/** Where a class is in its lesson. How far each cluster has come is not stored: its recording says so. */
export const LessonPosition = v.strictObject({
  /** A copy, so that a class finishes the lesson that it began. */
  lesson: Lesson,
  /** The slides that the editor had marked to reread when the teacher started the lesson, if any. */
  unchecked: v.optional(SlideIds),
  /** The furthest slide, and the one on the wall. They differ after Back. */
  reached: Whole,
  shown: Whole,
  /** Earlier steps are sent by bots, so that a cluster that is behind catches up. */
  firstCard: Whole,
  /** By recording ID. A cluster without one follows the script from its start. */
  timelines: v.record(v.string(), Timeline),
});
export type LessonPosition = v.InferOutput<typeof LessonPosition>;

export type Teaching = { readonly position: LessonPosition; readonly questions: Questions };

/** A move to a slide that the class has not reached yet. */
export type Advance = Pick<SlideEntry, 'act' | 'clusters' | 'graded' | 'prepared'> & {
  readonly to: number;
  readonly firstCard: number;
  /** The clusters whose time runs freely at this moment. */
  readonly free: readonly string[];
};

export function startOf(lesson: Lesson, unchecked: readonly string[] = []): LessonPosition {
  return {
    lesson,
    ...(unchecked.length > 0 && { unchecked }),
    reached: 0,
    shown: 0,
    firstCard: 0,
    timelines: {},
  };
}

/** Shows a slide again, or the last one before it that the chosen branches lead through. Neither the clusters nor the lesson's votes change. */
export function review(
  { position, questions }: Teaching,
  act: number,
  to: number,
  isPresent: IsPresent,
): Teaching {
  return {
    position: {
      ...position,
      shown: lastOnPath({ position, questions }, act, Math.min(to, position.reached)),
    },
    questions: apply(questions, { kind: 'show', index: latestOfLesson(questions, act) }, isPresent),
  };
}

/** Moves forward. Every slide on the way asks, closes or grades its question, so none can be left out. */
export function advance({ position, questions }: Teaching, move: Advance, isPresent: IsPresent): Teaching {
  const plan = planOf(position.lesson);
  const { slides } = plan;
  let next = questions;
  for (let index = position.reached + 1; index <= move.to; index++) {
    next = decideFork(plan, next, move.act, index - 1, null, isPresent);
    for (const event of eventsOf({ ...move, plan, index, questions: next }))
      next = apply(next, event, isPresent);
  }
  const timelines = { ...position.timelines };
  const { stepsEnd = 0, until = 0 } = slides[position.reached] ?? {};
  for (const cluster of move.free) {
    timelines[cluster] = { step: stepsEnd, offset: (move.clusters[cluster]?.at ?? 0) - until };
  }
  const reached = lastOnPath({ position, questions: next }, move.act, move.to);
  const moved = { ...position, reached, firstCard: move.firstCard, timelines };
  return review({ position: moved, questions: next }, move.act, move.to, isPresent);
}

/**
 * Starts a branch of the fork that the slide on the wall is or belongs to. Without an `option` the vote decides, as it
 * stands at this moment. The clusters do not move in a branch, so branches can be played in any order.
 */
export function playBranch(
  { position, questions }: Teaching,
  act: number,
  option: number | null,
  isPresent: IsPresent,
): Teaching {
  const plan = planOf(position.lesson);
  const fork = forkAround(plan, position.shown);
  if (fork === null) return { position, questions };
  const decided = decideFork(plan, questions, act, fork.slide, option, isPresent);
  const chosen = decided.asked[forkQuestionIndex({ plan, questions, act }, fork)]?.fork?.chosen ?? 0;
  const first = fork.branches[chosen]?.[0] ?? fork.slide;
  const hasRejoined = forkAround(plan, position.reached)?.slide !== fork.slide;
  const moved = { ...position, reached: hasRejoined ? position.reached : first };
  return review({ position: moved, questions: decided }, act, first, isPresent);
}

/** Does nothing unless there is a fork at `slide`. Without an `option`, an earlier choice stands. */
function decideFork(
  plan: LessonPlan,
  questions: Questions,
  act: number,
  slide: number,
  option: number | null,
  isPresent: IsPresent,
): Questions {
  const fork = forkAround(plan, slide);
  const index = fork?.slide === slide ? forkQuestionIndex({ plan, questions, act }, fork) : -1;
  const asked = questions.asked[index];
  if (asked === undefined) return questions;
  const leading = leadingOption(forkCounts({ ...asked, votes: countedVotes(asked, isPresent) }));
  return apply(
    questions,
    { kind: 'choose', index, option: option ?? asked.fork?.chosen ?? leading },
    isPresent,
  );
}

function lastOnPath({ position, questions }: Teaching, act: number, slide: number): number {
  return pathOf({ plan: planOf(position.lesson), questions, act }).findLast((index) => index <= slide) ?? 0;
}

/** Whether the lesson's current question can be put to the class a second time. */
export function canVoteAgain({ position, questions }: Teaching, act: number): boolean {
  const asked = questions.asked[latestOfLesson(questions, act) ?? -1];
  return asked !== undefined && allowsSecondVote(position, asked);
}

function allowsSecondVote(position: LessonPosition, asked: AskedQuestion): boolean {
  const spec = planOf(position.lesson).slides[position.reached]?.spec;
  if (spec === undefined || slideKind(spec).allowsSecondVote !== true) return false;
  return (
    asked.question.goal === undefined && asked.votes.length === 1 && ['open', 'closed'].includes(asked.is)
  );
}

/** Opens the second round of the lesson's current question, and shows that question. */
export function voteAgain(teaching: Teaching, act: number, isPresent: IsPresent): Teaching {
  const index = latestOfLesson(teaching.questions, act);
  const asked = teaching.questions.asked[index ?? -1];
  if (index === null || asked === undefined || !allowsSecondVote(teaching.position, asked)) return teaching;
  const closed = apply(teaching.questions, { kind: 'close', index }, isPresent);
  const questions = apply(closed, { kind: 'again', index }, isPresent);
  return review({ ...teaching, questions }, act, teaching.position.reached, isPresent);
}

function eventsOf(entry: SlideEntry): QuestionEvent[] {
  const spec = entry.plan.slides[entry.index]?.spec;
  const own = spec && inLessonLanguage(entry.plan.lesson, () => slideKind(spec).onEnter?.(entry));
  // Someone who has seen the run predicts nothing any more.
  return own ?? closeQuestion(entry, 'prediction');
}

function apply(questions: Questions, event: QuestionEvent, isPresent: IsPresent): Questions {
  const next = applyQuestionEvent(questions, event, isPresent);
  return 'refusal' in next ? questions : next;
}
