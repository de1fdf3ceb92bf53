// What follows from a lesson's list of slides alone. The start page needs this much, and not the rules of each kind.

import type { Lesson } from '../lesson.ts';
import type { PlannedSpec, SlideSpec } from '../slide-spec.ts';

const VOTING_KINDS: ReadonlySet<PlannedSpec['kind']> = new Set([
  'question',
  'fork',
  'exercise',
  'ballot',
  'apply',
]);

/** Whether students answer on their phones while it is the furthest slide. */
export function isVotingSlide({ kind }: PlannedSpec): boolean {
  return VOTING_KINDS.has(kind);
}

/** A lesson's slides with the lobby, the closing question and the summary around them. */
export function allSlides(lesson: Pick<Lesson, 'apply'>, staged: readonly SlideSpec[]): PlannedSpec[] {
  const slides: PlannedSpec[] = [{ kind: 'lobby' }, ...staged];
  if (lesson.apply !== undefined)
    slides.push({ kind: 'apply' }, { kind: 'apply-result', ...lesson.apply.answer });
  if (lesson.apply?.recap !== undefined) slides.push({ kind: 'recap', ...lesson.apply.recap });
  return [...slides, { kind: 'summary' }];
}
