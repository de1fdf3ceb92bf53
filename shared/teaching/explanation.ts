import type { Lesson } from './lesson.ts';
import type { PlannedSlide } from './planning/plan.ts';
import type { SlideWords } from './slide-spec.ts';
import type { SlideExplanation } from './slide.ts';
import { slideKind } from './slides/kinds.ts';

export type { SlideExplanation };

/** Null if the slide has nothing to add to its caption. */
export function explanationOf(
  lesson: Lesson,
  { spec, words }: Pick<PlannedSlide, 'spec' | 'words'>,
): SlideExplanation | null {
  const explanation = words.explanation ?? slideKind(spec).defaultExplanation?.(lesson);
  return writtenExplanation({ ...words, explanation });
}

/** Without a result's default explanation, for a page that shows its question's `explains` anyway. */
export function writtenExplanation({ explanation, faq = [] }: SlideWords): SlideExplanation | null {
  const paragraphs = explanation === undefined ? [] : paragraphsOf(explanation);
  const questions = faq
    .filter(({ forStudents }) => forStudents === true)
    .map(({ question, answer }) => ({ question, answer }));
  return paragraphs.length + questions.length === 0 ? null : { paragraphs, questions };
}

export function paragraphsOf(text: string): string[] {
  return text.split(/\n\s*\n/).map((paragraph) => paragraph.trim());
}
