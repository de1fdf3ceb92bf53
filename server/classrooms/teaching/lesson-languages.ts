import { keysOf, lookUp } from '#shared/base/table.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { linesOf, translatorOf } from '#shared/teaching/translation/lines.ts';
import { sourceOf, translateLesson } from '#shared/teaching/translation/translate.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { findLanguage } from '#shared/text/match-language.ts';
import { loadLanguage } from '#shared/text/scope.ts';
import { languagesOfBuiltIn } from '#shared/lessons/languages.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { inBuiltInTranslation } from '#shared/lessons/translated.ts';

/** The languages that a class's copy of a lesson can take, beginning with the one that it was written in. */
export function languagesOfCopy(lesson: Lesson): string[] {
  const source = sourceOf(lesson);
  const translated = isBuiltIn(source) ? languagesOfBuiltIn(source.id) : ownTranslationsOf(source);
  // Release 0.10.0 stored a translated file without its other translations.
  return [...new Set([languageOf(source), ...translated, languageOf(lesson)])];
}

/** A class's copy of a lesson in another of its languages, which is then loaded. Null if it has none for `wanted`. */
export async function copyInLanguage(lesson: Lesson, wanted: string): Promise<Lesson | null> {
  const tag = findLanguage(wanted, languagesOfCopy(lesson));
  const source = sourceOf(lesson);
  if (tag === undefined) return null;
  if (tag === languageOf(lesson)) return lesson;
  await loadLanguage(tag);
  if (tag === languageOf(source)) return source;
  const lines = lookUp(source.translations ?? {}, tag);
  if (lines === undefined) return inBuiltInTranslation(source, tag);
  return withTranslationsOf(source, translateLesson(source, tag, lines));
}

/** A class keeps all translations of a file, so that its teacher can still choose another. */
export function withTranslationsOf({ translations }: Lesson, translated: Lesson): Lesson {
  return translations === undefined ? translated : { ...translated, translations };
}

function languageOf({ language = SOURCE_LANGUAGE }: Lesson): string {
  return language;
}

/**
 * A class does not store where its lesson came from. A teacher's copy that passes for a built-in lesson is safe to
 * translate like one, because a line that they have edited stays as it is.
 */
function isBuiltIn(source: Lesson): boolean {
  const { id, words, translations } = source;
  const isListed = LESSON_SUMMARIES.some((summary) => summary.id === id && summary.title === words.title);
  return isListed && translations === undefined && languageOf(source) === SOURCE_LANGUAGE;
}

/** The editor also saves a language that has no translated line yet. */
function ownTranslationsOf(source: Lesson): string[] {
  const { translations = {} } = source;
  const lines = linesOf(source);
  return keysOf(translations).filter((tag) => {
    const translationOf = translatorOf(translations[tag] ?? {});
    return lines.some(({ text }) => translationOf(text) !== undefined);
  });
}
