import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { findCatalogues } from './support/messages/catalogue-files.ts';
import { lessonTranslationPath } from './support/messages/lesson-translations.ts';
import {
  emptyTranslation,
  entriesOf,
  formatTranslation,
  isTranslated,
  languageTagOf,
  readTranslation,
  translatedLanguages,
  translationPath,
  updateTranslation,
  type TranslationFile,
} from './support/messages/translation-files.ts';
import { updateLessonTranslation } from './support/messages/update-lesson-translation.ts';

/** npm run translations [-- TAG]: updates each language's two files from the English text, and adds them for TAG. */
const client = path.join(import.meta.dirname, '../client');
const existing = translatedLanguages(client);
const catalogues = findCatalogues(client);

for (const language of new Set([...existing, ...process.argv.slice(2).map(parseLanguageTag)])) {
  updateFile(translationPath(client, language), language, (earlier) =>
    updateTranslation(earlier, catalogues),
  );
  updateFile(lessonTranslationPath(client, language), language, updateLessonTranslation);
}

function updateFile(
  file: string,
  language: string,
  update: (earlier: TranslationFile) => TranslationFile,
): void {
  const updated = update(existsSync(file) ? readTranslation(file) : emptyTranslation(language));
  writeFileSync(file, formatTranslation(updated));
  const missing = entriesOf(updated).filter((entry) => !isTranslated(entry));
  process.stdout.write(`${path.relative(process.cwd(), file)}: ${missing.length} to translate or review\n`);
}

function parseLanguageTag(name: string): string {
  const tag = languageTagOf(name);
  if (tag !== null) return tag;
  process.stderr.write(`"${name}" is not a language tag. Use one such as fr or pt-BR.\n`);
  process.exit(2);
}
