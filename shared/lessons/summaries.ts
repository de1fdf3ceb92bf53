import { lookUp } from '../base/table.ts';
import { english } from './english/index.ts';
import { LESSONS } from './index.ts';

export type LessonSummary = { readonly id: string; readonly title: string; readonly minutes: number };

/**
 * What a page needs to name the built-in lessons. Browsers get only the finished list, without the lessons: see
 * `scripts/support/build/built-in-lessons.ts`.
 */
export const LESSON_SUMMARIES: readonly LessonSummary[] = LESSONS.map(({ id, minutes }) => ({
  id,
  title: lookUp(english, id)?.title ?? id,
  minutes,
}));
