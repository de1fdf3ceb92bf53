import type { LessonDefinition } from '../lesson.ts';
import { isByHand } from './scripts.ts';
import type { SlideSpec } from '../slide-spec.ts';
import { isOwnScene } from '../slides/builder.ts';
import { allSlides, slideKind } from '../slides/kinds.ts';

const MINUTES = { slide: 0.5, vote: 1.5, round: 2, discussion: 2, secondVote: 1 };

/**
 * Estimates a lesson's time in class, rounded up. It allows for the lobby, every branch, and a discussion of the
 * prediction with a second vote.
 */
export function minutesOf(
  lesson: Pick<LessonDefinition, 'script' | 'apply'>,
  staged: readonly SlideSpec[],
): number {
  const slides = allSlides(lesson, staged);
  const votes = slides.filter((spec) => slideKind(spec).takesVotes).length;
  const rounds = isByHand(lesson.script) ? slides.filter(isOwnScene).length : 0;
  return Math.ceil(
    slides.length * MINUTES.slide +
      votes * MINUTES.vote +
      rounds * MINUTES.round +
      MINUTES.discussion +
      MINUTES.secondVote,
  );
}
