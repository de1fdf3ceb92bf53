import { LessonError } from '../checks/lesson-error.ts';
import type { Exercise } from './exercise.ts';
import type { RehearsedLesson } from './kind.ts';
import { kindOf } from './kinds.ts';

/** Undefined if the rehearsal has left out one of the exercise's runs. Throws LessonError. */
export function prepareExercise(
  { slide, task, words }: Exercise,
  rehearsed: Omit<RehearsedLesson, 'words'>,
): unknown {
  const kind = kindOf(task);
  if (!kind.runs(task).every((run) => run in rehearsed.runs)) return undefined;
  try {
    return kind.prepare(
      task,
      { ...rehearsed, words },
      kind.form(task, words.options ?? {}, rehearsed.lesson),
    );
  } catch (error) {
    if (!(error instanceof LessonError)) throw error;
    const place = [`slides[${slide - 1}].task`, error.place].filter((part) => part !== '').join('.');
    throw new LessonError(place, error.problem, error.detail);
  }
}
