import type { Lesson } from '#shared/teaching/lesson.ts';
import { lineKey } from '#shared/teaching/translation/lines.ts';

/* Edits to a draft's translations. Each changes the lesson in place. */

export function addTranslation(lesson: Lesson, language: string): void {
  lesson.translations = { ...lesson.translations, [language]: lesson.translations?.[language] ?? {} };
}

export function removeTranslation(lesson: Lesson, language: string): void {
  const kept = Object.entries(lesson.translations ?? {}).filter(([tag]) => tag !== language);
  lesson.translations = kept.length === 0 ? undefined : Object.fromEntries(kept);
}

/** A translation as it was typed, by the `lineKey` of its line. */
export function typedLines({ translations }: Lesson, language: string): Map<string, string> {
  return new Map(Object.entries(translations?.[language] ?? {}).map(([line, text]) => [lineKey(line), text]));
}

/** An empty text removes its line. */
export function setLines(
  lesson: Lesson,
  language: string,
  changes: Iterable<readonly [line: string, text: string]>,
): void {
  if (lesson.translations === undefined) return;
  const lines = new Map([...typedLines(lesson, language), ...changes]);
  lesson.translations[language] = Object.fromEntries([...lines].filter(([, text]) => text !== ''));
}
