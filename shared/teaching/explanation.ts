import type { Lesson } from './lesson.ts';
import type { PlannedSlide } from './planning/plan.ts';
import type { SlideWords } from './slide-spec.ts';
import { slideKind } from './slides/kinds.ts';

/** What a student may read about a slide, besides its caption. It is plain text, and never holds a teacher's note. */
export type SlideExplanation = {
  readonly paragraphs: readonly string[];
  /** The `faq` entries that are marked for students. */
  readonly questions: readonly { readonly question: string; readonly answer: string }[];
};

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
