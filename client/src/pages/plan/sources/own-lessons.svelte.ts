import { withVersion } from '#shared/teaching/lesson-version.ts';
import { validateLesson } from '#shared/teaching/checks/check-lesson.ts';
import { LessonError } from '#shared/teaching/checks/lesson-error.ts';
import { DEFAULT_MAX_NODES } from '#shared/teaching/checks/limits.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { ITEM_MINUTES_MAX, PLAN_TITLE_MAX, type ItemOf } from '#shared/plans/teaching-plan.ts';
import { draftToTeach, storeDraft } from '#client/src/features/browser-data/stored-drafts.ts';
import { LessonFileError } from '#client/src/features/lesson-picker/lesson-file.ts';
import { t } from './messages.ts';

/** Storage is not reactive, so this counts the times that the drafts may have changed. */
let draftChanges = $state(0);

/** Another tab may have edited a lesson. */
export function rereadDrafts(): void {
  draftChanges++;
}

/** The lesson that a plan names by its draft. `unfinished`: the editor has found a problem in it. */
export function ownLessonOf(draft: string): Lesson | 'missing' | 'unfinished' {
  void draftChanges;
  const found = draftToTeach(draft);
  if (found === null) return 'missing';
  const lesson = lessonOrError(found.lesson);
  return found.hasProblem || lesson instanceof LessonError ? 'unfinished' : lesson;
}

/** What a plan says of an own lesson, for a browser that does not have its draft. */
export function ownLessonFields({ words, minutes }: Lesson): Pick<ItemOf<'own-lesson'>, 'title' | 'minutes'> {
  return {
    title: words.title.slice(0, PLAN_TITLE_MAX),
    minutes: Math.min(Math.max(Math.round(minutes), 1), ITEM_MINUTES_MAX),
  };
}

/** Keeps the contents of a lesson file as the draft with this ID. Throws LessonFileError. */
export function keepLessonFile(draft: string, contents: object, file: string): Lesson {
  const lesson = lessonOrError(contents);
  if (lesson instanceof LessonError)
    throw new LessonFileError(t('lesson.invalid', { file, reason: lesson.message }));
  // Once it can be edited, a translated lesson is no longer the translation of its `source`.
  if (!storeDraft(draft, JSON.stringify({ ...lesson, source: undefined })))
    throw new LessonFileError(t('lesson.notStored', { file }));
  rereadDrafts();
  return lesson;
}

function lessonOrError(contents: object): Lesson | LessonError {
  try {
    return validateLesson(withVersion(contents), DEFAULT_MAX_NODES);
  } catch (error) {
    if (error instanceof LessonError) return error;
    throw error;
  }
}
