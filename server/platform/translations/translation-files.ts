import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { po, type GetTextTranslation, type GetTextTranslations } from 'gettext-parser';
import { FileTextError, textOfFile } from '#shared/base/file-text.ts';
import { folderOf, type Messages } from './catalogue-files.ts';

/** A gettext PO file. An entry's context is `FOLDER:KEY`, and its ID is the English message. */
export type TranslationFile = GetTextTranslations;

const FOLDER = 'translations';

export function translatedLanguages(client: string): string[] {
  return [...filesByLanguage(client).keys()].sort();
}

export function translationPath(client: string, language: string): string {
  return filesByLanguage(client).get(language) ?? path.join(client, FOLDER, `${language}.po`);
}

/** Also accepts gettext's spelling, such as `pt_BR`. Null if the name is neither. */
export function languageTagOf(name: string): string | null {
  try {
    return new Intl.Locale(name.replaceAll('_', '-')).toString();
  } catch {
    return null;
  }
}

function filesByLanguage(client: string): Map<string, string> {
  const files = new Map<string, string>();
  for (const name of readdirSync(path.join(client, FOLDER))) {
    if (!name.endsWith('.po') || name.startsWith('.')) continue;
    const file = path.join(client, FOLDER, name);
    const tag = languageTagOf(path.basename(name, '.po'));
    if (tag === null)
      throw new Error(`${file} is not named after a language. Use a name such as fr.po or pt-BR.po.`);
    if (files.has(tag)) throw new Error(`${files.get(tag)} and ${file} are both for ${tag}. Keep only one.`);
    files.set(tag, file);
  }
  return files;
}

export function readTranslation(file: string): TranslationFile {
  const bytes = readFileSync(file);
  try {
    return po.parse(textOfFile(bytes), { validation: true });
  } catch (cause) {
    const problem =
      cause instanceof FileTextError ? cause.message : `is not a valid PO file: ${String(cause)}`;
    throw new Error(`${file} ${problem}`, { cause });
  }
}

export function formatTranslation(translation: TranslationFile): string {
  return po.compile(translation, { foldLength: 0 }).toString();
}

export function emptyTranslation(language: string): TranslationFile {
  return {
    charset: 'utf-8',
    headers: { Language: language, 'Content-Type': 'text/plain; charset=utf-8' },
    translations: {},
  };
}

/** Leaves out what is empty, marked for review, or a translation of an earlier English text. */
export function translatedMessages(
  { translations }: TranslationFile,
  catalogue: string,
  english: Messages,
): Messages {
  return Object.fromEntries(
    Object.entries(english).flatMap(([key, message]) => {
      const entry = translations[contextOf(catalogue, key)]?.[message];
      return entry !== undefined && isTranslated(entry) ? [[key, entry.msgstr[0] ?? '']] : [];
    }),
  );
}

export function entriesOf({ translations }: TranslationFile): GetTextTranslation[] {
  return Object.values(translations)
    .flatMap((context) => Object.values(context))
    .filter(({ msgid }) => msgid !== '');
}

export function isTranslated({ msgstr: [text = ''], comments }: GetTextTranslation): boolean {
  return text !== '' && !/\bfuzzy\b/.test(comments?.flag ?? '');
}

export function contextOf(catalogue: string, key: string): string {
  return `${folderOf(catalogue)}:${key}`;
}
