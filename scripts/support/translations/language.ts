import { existsSync } from 'node:fs';
import { lessonTranslationPath } from '#server/platform/translations/lesson-translations.ts';
import {
  emptyTranslation,
  formatTranslation,
  readTranslation,
  translationPath,
  type TranslationFile,
} from '#server/platform/translations/translation-files.ts';
import { writeIfChanged } from '../write-if-changed.ts';
import { lessonEntries, updateLessons } from './lesson-entries.ts';
import { AUDIENCES, updateScreens } from './screen-entries.ts';
import { hasTranslation, type SourceEntry } from './source-entry.ts';

/** The entries that one audience reads, or those of the lessons, and the file that has them. */
export type Section = {
  readonly name: (typeof AUDIENCES)[number] | 'lessons';
  readonly file: TranslationFile;
  readonly sources: readonly SourceEntry[];
};

/** A language's two files, updated to today's English text. */
export type Language = {
  readonly tag: string;
  readonly screens: TranslationFile;
  readonly lessons: TranslationFile;
  /** Everything to translate, the most important first. What stays English is in none of them. */
  readonly sections: readonly Section[];
};

export function readLanguage(client: string, tag: string, messages: readonly SourceEntry[]): Language {
  const read = (file: string) => (existsSync(file) ? readTranslation(file) : emptyTranslation(tag));
  const screens = updateScreens(read(translationPath(client, tag)), messages);
  const earlierLessons = read(lessonTranslationPath(client, tag));
  const lines = lessonEntries(earlierLessons);
  const lessons = updateLessons(earlierLessons, lines);
  const sections = AUDIENCES.map((name) => ({
    name,
    file: screens,
    sources: messages.filter(({ comment }) => comment === name),
  }));
  return {
    tag,
    screens,
    lessons,
    sections: [...sections, { name: 'lessons', file: lessons, sources: lines }],
  };
}

export function writeLanguage(client: string, { tag, screens, lessons }: Language): void {
  writeIfChanged(translationPath(client, tag), formatTranslation(screens));
  writeIfChanged(lessonTranslationPath(client, tag), formatTranslation(lessons));
}

/** The entries that are empty or marked for review, and so appear in English. */
export function missingIn({ file, sources }: Section): SourceEntry[] {
  return sources.filter((source) => !hasTranslation(file, source));
}

export function describeCompleteness({ tag, sections }: Language): string {
  const counts = sections.map((section) => {
    const { length } = section.sources;
    return `${section.name} ${length - missingIn(section).length}/${length}`;
  });
  const missing = sections.flatMap(missingIn).length;
  return `${tag}: ${missing === 0 ? 'complete' : `${missing} to translate or review`} (${counts.join(', ')})`;
}
