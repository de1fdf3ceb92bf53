import { english } from '../../shared/lessons/english/index.ts';
import { LESSONS } from '../../shared/lessons/index.ts';
import { checkLesson, parseLesson } from '../../shared/teaching/check-lesson.ts';
import { planOf } from '../../shared/teaching/plan.ts';

export const BUILT_IN = LESSONS.map((facts) => ({ ...facts, words: english[facts.id] }));

/** Checks a lesson file as the server does. */
export function check(file: unknown) {
  const lesson = parseLesson(file);
  return { lesson, plan: planOf(lesson), rehearsal: checkLesson(lesson) };
}
