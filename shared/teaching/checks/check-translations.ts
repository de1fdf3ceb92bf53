import * as v from 'valibot';
import { keysOf, lookUp } from '../../base/table.ts';
import { describeIssue } from '../../simulate/explain.ts';
import { Lesson } from '../lesson.ts';
import { translateLesson } from '../translation/translate.ts';
import { LessonError } from './lesson-error.ts';

/** A translated lesson is stored like any other, so each line has the limit of the one it replaces. Throws LessonError. */
export function checkTranslations(lesson: Lesson): void {
  const { translations = {} } = lesson;
  for (const language of keysOf(translations)) {
    const translated = translateLesson(lesson, language, lookUp(translations, language) ?? {});
    const parsed = v.safeParse(Lesson, translated, { abortEarly: true });
    if (parsed.success) continue;
    const [place, problem] = describeIssue(parsed.issues[0]);
    throw new LessonError(`translations.${language}`, `the translation of ${place} ${problem}`);
  }
}
