import type { LessonWords } from '#shared/teaching/lesson.ts';
import { english } from './english/index.ts';
import { LESSONS } from './index.ts';

export type BuiltInFile = (typeof LESSONS)[number] & { readonly words: LessonWords };

/**
 * A built-in lesson as a lesson file in English; undefined for an unknown ID. A browser downloads only this lesson, and
 * rejects if that fails: see `scripts/support/build/built-in-lessons.ts`.
 */
export function loadLessonFile(id: string): Promise<BuiltInFile | undefined> {
  const facts = LESSONS.find((lesson) => lesson.id === id);
  return Promise.resolve(facts && { ...facts, words: english[facts.id] });
}
