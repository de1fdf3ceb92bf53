import { keysOf } from '#shared/base/table.ts';
import type { AskedQuestion } from './asked-question.ts';
import { allAnswers, allGrades, answerOf, gradeFor } from './question-results.ts';

/*
 * A stored class can have votes on the prediction that a lesson's goal has replaced. Nobody can answer it any more, but
 * those votes keep their marks.
 */

/** Views are cached by their question, so each stored goal must always give the same object. */
const predictions = new WeakMap<AskedQuestion, AskedQuestion>();

/** The question that has the votes stored under this one's number: itself, or the prediction that its goal has replaced. */
export function votedQuestion(asked: AskedQuestion): AskedQuestion {
  if (asked.replaced === undefined) return asked;
  const prediction = predictions.get(asked) ?? predictionIn(asked, asked.replaced);
  predictions.set(asked, prediction);
  return prediction;
}

function predictionIn(
  { ref, role, askedAt, grades }: AskedQuestion,
  replaced: NonNullable<AskedQuestion['replaced']>,
): AskedQuestion {
  const grade = { right: replaced.question.expected ?? null, by: null };
  const graded = replaced.is === 'graded' ? keysOf(grades) : [];
  return {
    ...replaced,
    ref,
    role,
    askedAt,
    changed: [],
    grades: Object.fromEntries(graded.map((cluster) => [cluster, grade])),
  };
}

/** Stores the votes and the phase of `votedQuestion(asked)`. */
export function withReplaced(
  asked: AskedQuestion,
  { question, is, votes, untallied }: AskedQuestion,
): AskedQuestion {
  return { ...asked, replaced: { question, is, votes, ...(untallied && { untallied }) } };
}

/** What gives a student their one mark: the goal, unless they have missed it and answered its prediction. */
export function markedQuestion(
  asked: AskedQuestion,
  person: string,
  clusters: readonly string[],
): AskedQuestion {
  if (asked.replaced?.is !== 'graded') return asked;
  const prediction = votedQuestion(asked);
  const isReached = (gradeFor(asked, clusters)?.right ?? null) !== null;
  return isReached || answerOf(prediction, person) === null ? asked : prediction;
}

/** What a class's results list: the goal, unless every cluster has missed it and its prediction has answers. */
export function listedQuestion(asked: AskedQuestion): AskedQuestion {
  if (asked.replaced === undefined) return asked;
  const prediction = votedQuestion(asked);
  const isReached = allGrades(asked).some(({ right }) => right !== null);
  return isReached || allAnswers(prediction).length === 0 ? asked : prediction;
}
