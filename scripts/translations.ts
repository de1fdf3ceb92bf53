import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { readInput } from '#server/cli/support/input.ts';
import { languageTagOf, translatedLanguages } from '#server/platform/translations/translation-files.ts';
import {
  describeCompleteness,
  readLanguage,
  writeLanguage,
  type Language,
} from './support/translations/language.ts';
import { screenEntries } from './support/translations/screen-entries.ts';
import { exportWorksheet, importWorksheet, type Selection } from './support/translations/worksheet.ts';

const USAGE = `Usage: npm run translations [-- TAG…] [OPTIONS]

Updates each language's two files from the English text, adds them for TAG, and reports what is missing.

  --export FOLDER   Write each language's missing entries to FOLDER/TAG.json.
  --only NAME       Export only the lessons or folders that begin with NAME, or one of
                    phone, wall, console, optional and lessons.
  --all             Export translated entries too, to review them.
  --import FILE…    Check and import the translations in files named TAG.json or TAG.ANYTHING.json.

See docs/internals/messages.md.`;

const OPTIONS = {
  export: { type: 'string' },
  only: { type: 'string' },
  all: { type: 'boolean' },
  import: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

const client = path.join(import.meta.dirname, '../client');

function main(): void {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  if (values.help === true) return console.log(USAGE);
  const [worksheets, added] = values.import === true ? [positionals, []] : [[], positionals];
  if (values.import === true && worksheets.length === 0) throw new Error('Name the files to import.');
  if (values.export === undefined && (values.only !== undefined || values.all === true))
    throw new Error('--only and --all need --export FOLDER.');

  const tags = new Set([...translatedLanguages(client), ...added.map(parseLanguageTag)]);
  const messages = screenEntries(client);
  const languages = [...tags].map((tag) => readLanguage(client, tag, messages));
  for (const file of worksheets) importFile(file, languages);
  for (const language of languages) {
    writeLanguage(client, language);
    console.log(describeCompleteness(language));
    if (values.export !== undefined)
      exportFile(values.export, language, { only: values.only, includesTranslated: values.all });
  }
}

function importFile(file: string, languages: readonly Language[]): void {
  const tag = languageTagOf(path.basename(file).replace(/\..*/, ''));
  const language = languages.find((one) => one.tag === tag);
  if (language === undefined) {
    const names = languages.map((one) => `${one.tag}.json`).join(', ');
    throw new Error(`${file} is not named after a language. Use one of ${names}. Nothing was imported.`);
  }
  const { imported, errors, warnings } = importWorksheet(language, readInput(file));
  for (const warning of warnings) console.warn(`${file}: warning: ${warning}`);
  for (const error of errors) console.error(`${file}: ${error}`);
  if (errors.length === 0) return console.log(`${file}: ${imported} imported`);
  console.error(`${file}: nothing was imported. Correct the file, and import it again.`);
  process.exitCode = 1;
}

function exportFile(folder: string, language: Language, selection: Selection): void {
  const rows = exportWorksheet(language, selection);
  const file = path.join(folder, `${language.tag}.json`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, `${JSON.stringify(rows, null, 2)}\n`);
  console.log(`${file}: ${Object.keys(rows).length} exported`);
}

function parseLanguageTag(name: string): string {
  const tag = languageTagOf(name);
  if (tag === null) throw new Error(`"${name}" is not a language tag. Use one such as fr or pt-BR.`);
  return tag;
}

try {
  main();
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 2;
}
