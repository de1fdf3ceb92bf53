import { countWords } from '#shared/teaching/checks/legibility.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import { wordsOf, type DraftSlide } from './outline.ts';

/** Null unless the author's own text on a slide is too long for the last row. */
export function excessLength(lesson: Lesson, slide: DraftSlide): { words: number; max: number } | null {
  const { texts, max } = slideKind(slide.spec).text(wordsOf(lesson, slide), slide.spec, lesson);
  const words = countWords(texts.join(' '));
  return words > max && !slide.isAutomatic ? { words, max } : null;
}
