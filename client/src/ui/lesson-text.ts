import { activeLanguage, currentLanguage } from '#shared/text/catalogue.ts';
import { markText, type MarkedText } from '#shared/text/language-runs.ts';
import { hasRightToLeft } from '#shared/text/lists.ts';
import type { TextScope } from '#shared/text/scope.ts';
import type { Writing } from '#shared/text/writing.ts';

/** The page's lesson, if any of its text is in another language than the page. */
export function mixedLesson(): TextScope | undefined {
  const { tag, lesson } = activeLanguage();
  return (lesson?.language ?? tag) !== tag || lesson?.lineDigests !== undefined ? lesson : undefined;
}

/**
 * The languages in a text of `scope`, or else of the page's lesson. Null if it needs no marking. Where languages mix,
 * the page's own is marked too, because it may stand inside another.
 */
export function markLessonText(text: string, scope = mixedLesson()): MarkedText | null {
  if (text === '' || (scope === undefined && !hasRightToLeft(text))) return null;
  return markText(text, { language: scope?.language ?? currentLanguage(), lineDigests: scope?.lineDigests });
}

/** For a list of texts, such as a question's choices, which is mirrored as a whole. */
export function directionOf(texts: readonly string[], scope?: TextScope): Writing['dir'] | undefined {
  return markLessonText(texts.join('\n'), scope)?.dir;
}
