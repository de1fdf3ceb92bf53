import { kindOf } from './exercises/kinds.ts';
import type { Lesson } from './lesson.ts';

/** How many marks a lesson has: its prediction or goal, its marked exercises, and its closing question. */
export function questionCountOf({ slides = [], apply }: Pick<Lesson, 'slides' | 'apply'>): number {
  const marked = slides.filter(
    (slide) => slide.kind === 'exercise' && kindOf(slide.task).marking !== undefined,
  );
  return 1 + marked.length + (apply === undefined ? 0 : 1);
}
