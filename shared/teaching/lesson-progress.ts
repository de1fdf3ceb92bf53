import * as v from 'valibot';
import { keysOf, type Table } from '../base/table.ts';
import type { ClusterGrade, ClusterMoment, QuestionRole, Questions } from './asked-question.ts';
import { applyQuestionOf, predictionOf } from './lesson-questions.ts';
import { Lesson } from './lesson.ts';
import { planOf, type PlannedSlide } from './plan.ts';
import {
  applyQuestionEvent,
  indexOfRole,
  latestOfLesson,
  type IsPresent,
  type QuestionEvent,
} from './question-events.ts';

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

export type Graded = { readonly grades: Table<ClusterGrade>; readonly changed: readonly string[] };

/** A move to a slide that the class has not reached yet. */
export type Advance = {
  readonly act: number;
  readonly to: number;
  readonly firstCard: number;
  readonly clusters: Readonly<Table<ClusterMoment>>;
  /** The clusters whose time runs freely at this moment. */
  readonly free: readonly string[];
  /** Needed if the move reaches the result. */
  readonly graded: Graded | null;
};

export function startOf(lesson: Lesson): LessonPosition {
  return { lesson, reached: 0, shown: 0, firstCard: 0, timelines: {} };
}

/** Shows a slide again. Neither the clusters nor the lesson's votes change. */
export function review(
  { position, questions }: Teaching,
  act: number,
  to: number,
  isPresent: IsPresent,
): Teaching {
  return {
    position: { ...position, shown: Math.max(0, Math.min(to, position.reached)) },
    questions: apply(questions, { kind: 'show', index: latestOfLesson(questions, act) }, isPresent),
  };
}

/** Moves forward. Every slide on the way asks, closes or grades its question, so none can be left out. */
export function advance({ position, questions }: Teaching, move: Advance, isPresent: IsPresent): Teaching {
  const { slides } = planOf(position.lesson);
  let next = questions;
  for (const slide of slides.slice(position.reached + 1, move.to + 1)) {
    for (const event of eventsOf(slide, position.lesson, next, move)) next = apply(next, event, isPresent);
  }
  const timelines = { ...position.timelines };
  const { stepsEnd = 0, until = 0 } = slides[position.reached] ?? {};
  for (const cluster of move.free) {
    timelines[cluster] = { step: stepsEnd, offset: (move.clusters[cluster]?.at ?? 0) - until };
  }
  const moved = { ...position, reached: move.to, firstCard: move.firstCard, timelines };
  return review({ position: moved, questions: next }, move.act, move.to, isPresent);
}

/** Whether the lesson's current question can be put to the class a second time. */
export function canVoteAgain({ position, questions }: Teaching, act: number): boolean {
  const asked = questions.asked[latestOfLesson(questions, act) ?? -1];
  const kind = planOf(position.lesson).slides[position.reached]?.spec.kind;
  if (asked === undefined || (kind !== 'question' && kind !== 'apply')) return false;
  return (
    asked.question.goal === undefined && asked.votes.length === 1 && ['open', 'closed'].includes(asked.is)
  );
}

/** Opens the second round of the lesson's current question, and shows that question. */
export function voteAgain(teaching: Teaching, act: number, isPresent: IsPresent): Teaching {
  const index = latestOfLesson(teaching.questions, act);
  if (index === null || !canVoteAgain(teaching, act)) return teaching;
  const closed = apply(teaching.questions, { kind: 'close', index }, isPresent);
  const questions = apply(closed, { kind: 'again', index }, isPresent);
  return review({ ...teaching, questions }, act, teaching.position.reached, isPresent);
}

function eventsOf(
  { spec }: PlannedSlide,
  lesson: Lesson,
  questions: Questions,
  move: Advance,
): QuestionEvent[] {
  const { act, clusters, graded } = move;
  const ask = (kind: QuestionRole['kind']): QuestionEvent[] => {
    const question = kind === 'prediction' ? predictionOf(lesson) : applyQuestionOf(lesson);
    const ref = `lesson-${act}-${kind}`;
    return question === null ? [] : [{ kind: 'ask', question, ref, role: { act, kind }, askedAt: clusters }];
  };
  const prediction = indexOfRole(questions, { act, kind: 'prediction' });
  const closing = indexOfRole(questions, { act, kind: 'apply' });
  switch (spec.kind) {
    case 'question':
      return ask('prediction');
    case 'apply':
      return ask('apply');
    case 'result':
      return prediction === null || graded === null ? [] : [{ kind: 'grade', index: prediction, ...graded }];
    case 'apply-result':
      return closing === null
        ? []
        : [{ kind: 'grade', index: closing, ...applyGrades(lesson, keysOf(clusters)) }];
    default:
      // Someone who has seen the run predicts nothing any more.
      return prediction === null ? [] : [{ kind: 'close', index: prediction }];
  }
}

/** The closing question is about a case that is not played, so the lesson states its answer. */
export function applyGrades(lesson: Lesson, clusters: readonly string[]): Graded {
  const grades: Table<ClusterGrade> = {};
  for (const cluster of clusters) grades[cluster] = { right: lesson.apply?.expected ?? null, by: null };
  return { grades, changed: [] };
}

function apply(questions: Questions, event: QuestionEvent, isPresent: IsPresent): Questions {
  const next = applyQuestionEvent(questions, event, isPresent);
  return 'refusal' in next ? questions : next;
}
