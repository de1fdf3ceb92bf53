import { english } from '../../shared/lessons/english/index.ts';
import { LESSONS } from '../../shared/lessons/index.ts';
import { checkRehearsal, parseLesson } from '../../shared/teaching/check-lesson.ts';
import { planOf } from '../../shared/teaching/plan.ts';
import { rehearse } from '../../shared/teaching/rehearsal.ts';

export const BUILT_IN = LESSONS.map((facts) => ({ ...facts, words: english[facts.id] }));

export function finish<T>(work: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}

/** Checks a lesson file as the server does. */
export function check(file: unknown) {
  const lesson = parseLesson(file);
  const plan = planOf(lesson);
  const rehearsal = finish(rehearse(plan));
  checkRehearsal(lesson, rehearsal);
  return { lesson, plan, rehearsal };
}
