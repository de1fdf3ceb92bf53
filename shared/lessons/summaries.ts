import * as v from 'valibot';
import { Lesson } from '#shared/teaching/lesson.ts';
import { questionCountOf } from '#shared/teaching/question-count.ts';
import { afterLiveRound } from './after-live-round.ts';
import { roundBefore } from './courses.ts';
import { english } from './english/index.ts';
import { LESSONS } from './index.ts';

export type LessonSummary = {
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  readonly questionCount: number;
  /** Only for a lesson that is shorter after its live round. */
  readonly minutesAfterRound?: number;
};

/**
 * What a page needs to name the built-in lessons. Browsers get only the finished list, without the lessons: see
 * `scripts/support/build/built-in-lessons.ts`.
 */
export const LESSON_SUMMARIES: readonly LessonSummary[] = LESSONS.map((lesson) => {
  const { id, minutes } = lesson;
  const words = english[id];
  const isCore = roundBefore(id) !== null;
  const shortened = isCore ? afterLiveRound(v.parse(Lesson, { ...lesson, words })).minutes : minutes;
  return {
    id,
    title: words.title,
    minutes,
    questionCount: questionCountOf(lesson),
    ...(shortened < minutes && { minutesAfterRound: shortened }),
  };
});
