import * as v from 'valibot';
import { digest } from '../base/digest.ts';
import { keysOf } from '../base/table.ts';

/** A lesson must have these notes, so they cannot be left out. */
const NO_NOTES = { hint: '-', interview: '-', answer: '-' };
const VERSION_DIGITS = 8;

const Worded = v.object({ words: v.object({ slides: v.optional(v.record(v.string(), v.object({}))) }) });

/** A lesson without the teacher's notes, to be given to students. Its other fields are not checked. */
export function withoutNotes(lesson: object): object {
  if (!v.is(Worded, lesson)) return lesson;
  const { slides = {}, ...words } = lesson.words;
  const kept = keysOf(slides).flatMap((id) => {
    const { say: _say, faq: _faq, ...shown } = slides[id] as Record<string, unknown>;
    return keysOf(shown).length === 0 ? [] : [[id, shown] as const];
  });
  return { ...lesson, words: { ...words, ...NO_NOTES, slides: Object.fromEntries(kept) } };
}

/** Names one version of a lesson. Any change but one to the teacher's notes gives another name. */
export function contentVersion(lesson: object): string {
  return digest({ ...withoutNotes(lesson), version: undefined }).slice(0, VERSION_DIGITS);
}
