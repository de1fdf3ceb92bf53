import type { LearnedLesson } from '#shared/wire/ending.ts';
import { sharesOf, type Shares } from '../../slides/shares.ts';

type Score = LearnedLesson['prediction'][number];

/** How the class did over all its lessons. In a lesson without a second vote, the first one stands. */
export function overallShares(lessons: readonly LearnedLesson[]): Shares {
  const first = sum(lessons.map(({ prediction }) => prediction[0]));
  const last = sum(lessons.map(({ prediction }) => prediction.at(-1)));
  const wasDiscussed = lessons.some(({ prediction }) => prediction.length > 1);
  return sharesOf(wasDiscussed ? [first, last] : [first], [sum(lessons.map(({ apply }) => apply))]);
}

function sum(scores: readonly (Score | null | undefined)[]): Score {
  return {
    right: scores.reduce((total, score) => total + (score?.right ?? 0), 0),
    voters: scores.reduce((total, score) => total + (score?.voters ?? 0), 0),
  };
}
