import * as v from 'valibot';
import { keysOf } from '#shared/base/table.ts';
import { findLiveRound } from '#shared/lessons/courses.ts';
import { languagesOfBuiltIn } from '#shared/lessons/languages.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { LanguageTag } from '#shared/text/language-tag.ts';
import { matchLanguage } from '#shared/text/match-language.ts';
import { language, OFFERED_LANGUAGES } from '../../ui/language.svelte.ts';
import type { LessonSource } from './links.ts';

const FileLanguages = v.object({
  language: v.optional(LanguageTag, SOURCE_LANGUAGE),
  translations: v.optional(v.record(LanguageTag, v.unknown()), {}),
});

export const PAGE_LANGUAGES: readonly string[] = OFFERED_LANGUAGES.map(({ tag }) => tag);

/** The languages in which a lesson or a live round can be played, beginning with the one that it was written in. */
export function languagesOf(lesson: LessonSource): readonly string[] {
  if (typeof lesson === 'string')
    return findLiveRound(lesson) === null ? languagesOfBuiltIn(lesson) : PAGE_LANGUAGES;
  const { success, output } = v.safeParse(FileLanguages, lesson);
  return success ? [...new Set([output.language, ...keysOf(output.translations)])] : [SOURCE_LANGUAGE];
}

/**
 * The language to ask for when a lesson starts: the page's, unless the lesson has one that the reader prefers and no
 * page has, such as French. A page that is English only passes `PAGE_LANGUAGES`, to get the reader's.
 */
export function startingLanguage(
  lesson: LessonSource,
  candidates: readonly string[] = [language.chosen],
): string {
  const others = languagesOf(lesson).filter((tag) => !PAGE_LANGUAGES.includes(tag));
  return matchLanguage([...language.preferred, language.chosen], [...candidates, ...others]);
}

/** In a class, the language that the teacher has chosen for it comes before those of their browser. */
export function classLessonLanguage(lesson: LessonSource): string {
  const { chosen } = language;
  const hasChosen = chosen !== SOURCE_LANGUAGE && languagesOf(lesson).includes(chosen);
  return hasChosen ? chosen : startingLanguage(lesson);
}

/** What a language is called in `inLanguage`, by default in itself. */
export function languageName(tag: string, inLanguage = tag): string {
  try {
    return new Intl.DisplayNames(inLanguage, { type: 'language' }).of(tag) ?? tag;
  } catch {
    // A lesson file may have a tag that `Intl` refuses.
    return tag;
  }
}
