import type { PresenterNotes, Slide } from '../../../../../shared/teaching/slide.ts';
import { displayOf, isVoting } from '../../../features/slides/display.ts';
import type { LessonControls } from './lesson-controls.svelte.ts';
import { presenterWords } from './words.ts';

const t = presenterWords.next;

/** The label of Next, which says what a press will do. */
export function nextLabel(
  { nextAction, isConfirmingClose }: Pick<LessonControls, 'nextAction' | 'isConfirmingClose'>,
  slide: Slide,
  { next }: PresenterNotes,
): string {
  const { isReview, fork } = slide;
  const display = displayOf(slide);
  if (nextAction !== 'slide') return t[nextAction];
  if (isConfirmingClose) return t.closeAnyway;
  if (isReview || next.does !== 'slide') return t.review;
  if (display.kind === 'lobby') return t.start;
  if (fork?.at === 'fork') return t.closeAndPlay(fork.option + 1);
  if (display.kind === 'debrief' && display.content.hidesScore === true) return t.seats;
  if (isVoting(display)) return next.to === 'result' ? t.closeAndAnswer : t.closeAndRun;
  return next.beat === 'term' ? t.term : t.to[next.to];
}
