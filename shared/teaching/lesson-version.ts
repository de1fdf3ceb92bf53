import { LessonError } from './checks/lesson-error.ts';

/** The version of the lesson format, in files, links and editor drafts. A lesson that names none has version 1. */
export const LESSON_VERSION = 1;

/** Whether a later release wrote this lesson. Ask before reading any other field, since those may have changed. */
export function isNewerLesson(given: unknown): given is { readonly version: number } {
  if (typeof given !== 'object' || given === null || !('version' in given)) return false;
  return Number.isSafeInteger(given.version) && Number(given.version) > LESSON_VERSION;
}

/** Throws LessonError. */
export function refuseNewerLesson(given: unknown): void {
  if (!isNewerLesson(given)) return;
  throw new LessonError(
    'version',
    `is ${given.version}, but this release of Quorum Call reads lessons up to version ${LESSON_VERSION}. Update Quorum Call, or open the lesson where it was made`,
  );
}

/** A lesson as it is written to a file, link or draft. */
export function withVersion(lesson: object): object {
  return { version: LESSON_VERSION, ...lesson };
}
