import * as v from 'valibot';
import { isDeeper } from '#shared/base/json.ts';
import { describeIssue } from '#shared/simulate/explain.ts';
import { checkLanguages } from '#shared/teaching/checks/check-translations.ts';
import { LessonError } from '#shared/teaching/checks/lesson-error.ts';
import { refuseNewerLesson, withVersion } from '#shared/teaching/lesson-version.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { createDraft } from './draft-store.ts';

const DEPTH_MAX = 32;
const ID_MAX = 40;

/**
 * Makes a draft of a lesson file and returns its ID. The file may have mistakes that the forms can correct, such as an
 * empty text or a run that is too long, but it must have the shape of a lesson. Throws LessonError.
 */
export function draftFromFile(file: object): string {
  // Once a translated lesson is edited, it is no longer the translation of its `source`.
  return createDraft(JSON.stringify({ ...withLessonShape(file), source: undefined }));
}

/** Where a stored draft lacks the shape of a lesson; null if it has that shape. */
export function findDamage(json: string): string | null {
  try {
    withLessonShape(JSON.parse(json) as object);
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : null;
  }
}

/** Throws LessonError. */
function withLessonShape(file: object): Lesson {
  if (isDeeper(file, DEPTH_MAX)) throw new LessonError('', `maximum nesting depth: ${DEPTH_MAX}`);
  refuseNewerLesson(file);
  checkLanguages(file);
  const parsed = v.safeParse(Lesson, withVersion(file));
  if (!parsed.typed) {
    const issue = parsed.issues.find(({ kind }) => kind === 'schema') ?? parsed.issues[0];
    throw new LessonError(...describeIssue(issue));
  }
  // The forms list every node, so they cannot show an absurd number of them.
  const nodesIssue = parsed.issues?.find((issue) => describeIssue(issue)[0] === 'script.nodes');
  if (nodesIssue !== undefined) throw new LessonError(...describeIssue(nodesIssue));
  return parsed.output;
}

/** A copy gets an ID of its own, so that its results are not taken for those of the built-in lesson. */
export function draftFromBuiltIn(file: { readonly id: string }): string {
  return draftFromFile({ ...file, id: `my-${file.id.replace(/^\d+-/, '')}`.slice(0, ID_MAX) });
}
