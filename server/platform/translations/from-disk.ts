// The module `#translations` for code that runs from source: see `shared/text/translations.d.ts`.

import path from 'node:path';
import MessageFormat from '@messageformat/core';
import { lookUp } from '#shared/base/table.ts';
import type { Translation } from '#shared/text/catalogue.ts';
import { unbuiltIdOf } from '#shared/text/define-messages.ts';
import { encodeTags } from '#shared/text/message-tags.ts';
import type { BuiltInLanguage } from '#shared/text/translations.d.ts';
import { findSharedCatalogues, readCatalogue } from './catalogue-files.ts';
import { readLessonTranslations } from './lesson-translations.ts';
import {
  readTranslation,
  translatedLanguages,
  translatedMessages,
  translationPath,
} from './translation-files.ts';

const CLIENT = path.dirname(path.join(import.meta.dirname, '../../../client/translations'));

let languages: readonly BuiltInLanguage[] | undefined;

export function builtInLanguages(): readonly BuiltInLanguage[] {
  return (languages ??= translatedLanguages(CLIENT).map((tag) => {
    const { titles, lessons } = readLessonTranslations(CLIENT, tag);
    return {
      tag,
      lessonTitles: titles,
      loadMessages: () => Promise.resolve(compileMessages(tag)),
      loadLesson: (id: string) => Promise.resolve(lookUp(lessons, id)),
    };
  }));
}

function compileMessages(language: string): Translation {
  const file = readTranslation(translationPath(CLIENT, language));
  const compiler = new MessageFormat(language);
  const folders = findSharedCatalogues(CLIENT).map((catalogue) => {
    const english = readCatalogue(catalogue);
    const translated = translatedMessages(file, catalogue, english);
    const messages = Object.keys(english).map((key) => {
      const message = translated[key];
      return message === undefined ? undefined : compiler.compile(encodeTags(message));
    });
    return [unbuiltIdOf(english), messages] as const;
  });
  return Object.fromEntries(folders);
}
