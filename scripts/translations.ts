import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { findCatalogues } from './support/messages/catalogue-files.ts';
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
} from './support/messages/translation-files.ts';

/** npm run translations [-- TAG]: updates each language's file from the English catalogues, and adds one for TAG. */
const client = path.join(import.meta.dirname, '../client');
const existing = translatedLanguages(client);
const catalogues = findCatalogues(client);

for (const language of new Set([...existing, ...process.argv.slice(2).map(parseLanguageTag)])) {
  const file = translationPath(client, language);
  const earlier = existing.includes(language) ? readTranslation(file) : emptyTranslation(language);
  const updated = updateTranslation(earlier, catalogues);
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
