import { existsSync } from 'node:fs';
import path from 'node:path';
import type { LessonLines } from '#shared/text/translations.d.ts';
import { entriesOf, isTranslated, readTranslation } from './translation-files.ts';

/** In a language's file of lessons, an entry's context is the lesson's ID, and its comment is the line's place. */
export function lessonTranslationPath(client: string, language: string): string {
  return path.join(path.dirname(client), 'shared/lessons/translations', `${language}.po`);
}

/** The lessons whose title is translated, by ID. */
export function readLessonTranslations(
  client: string,
  language: string,
): { readonly titles: Record<string, string>; readonly lessons: Record<string, LessonLines> } {
  const file = lessonTranslationPath(client, language);
  const entries = existsSync(file) ? entriesOf(readTranslation(file)).filter(isTranslated) : [];
  const titles = Object.fromEntries(
    entries
      .filter(({ comments }) => comments?.extracted === 'words.title')
      .map(({ msgctxt = '', msgstr: [title = ''] }) => [msgctxt, title]),
  );
  const linesOf = (id: string): LessonLines =>
    Object.fromEntries(
      entries.filter(({ msgctxt }) => msgctxt === id).map(({ msgid, msgstr: [text = ''] }) => [msgid, text]),
    );
  return { titles, lessons: Object.fromEntries(Object.keys(titles).map((id) => [id, linesOf(id)])) };
}
