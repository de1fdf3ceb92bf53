import type { LessonDefinition } from '../lesson.ts';
import { isByHand } from './scripts.ts';
import type { PlannedSpec, SlideSpec } from '../slide-spec.ts';
import { isOwnScene } from '../slides/builder.ts';
import { allSlides, isVotingSlide } from '../slides/outline.ts';

const MINUTES = { slide: 0.5, vote: 1.5, round: 2, discussion: 2, secondVote: 1 };

/** Estimates a lesson's time in class, rounded up. It allows for the lobby and every branch. */
export function minutesOf(
  lesson: Pick<LessonDefinition, 'script' | 'apply'>,
  staged: readonly SlideSpec[],
): number {
  return Math.ceil(allSlides(lesson, staged).reduce((sum, spec) => sum + slideMinutes(lesson, spec), 0));
}

/** The prediction includes a discussion and a second vote. */
export function slideMinutes({ script }: Pick<LessonDefinition, 'script'>, spec: PlannedSpec): number {
  return (
    MINUTES.slide +
    (isVotingSlide(spec) ? MINUTES.vote : 0) +
    (isByHand(script) && isOwnScene(spec) ? MINUTES.round : 0) +
    (spec.kind === 'question' ? MINUTES.discussion + MINUTES.secondVote : 0)
  );
}
