import type { GetTextTranslation } from 'gettext-parser';
import { isTranslated, type TranslationFile } from '#server/platform/translations/translation-files.ts';

/** An English text that a translation file has an entry for. */
export type SourceEntry = {
  /** `FOLDER:KEY` for a screen's message, and the lesson's ID for a line of a lesson. */
  readonly msgctxt: string;
  readonly msgid: string;
  /** Who reads a screen's message, or where a line is in its lesson. */
  readonly comment: string;
};

export function entryFor(file: TranslationFile, source: SourceEntry): GetTextTranslation | undefined {
  return file.translations[source.msgctxt]?.[source.msgid];
}

export function hasTranslation(file: TranslationFile, source: SourceEntry): boolean {
  const entry = entryFor(file, source);
  return entry !== undefined && isTranslated(entry);
}

/**
 * Gives the file exactly one entry for each source. A text that the file lacks takes the translation of its
 * predecessor, marked for review if their English differs.
 */
export function mergeEntries(
  earlier: TranslationFile,
  sources: readonly SourceEntry[],
  predecessorOf: (source: SourceEntry) => GetTextTranslation | undefined,
): TranslationFile {
  const translations: TranslationFile['translations'] = {};
  for (const source of sources) {
    const entry = entryFor(earlier, source) ?? predecessorOf(source);
    (translations[source.msgctxt] ??= {})[source.msgid] = updatedEntry(source, entry);
  }
  return { charset: earlier.charset, headers: earlier.headers, translations };
}

/** The English text that a fuzzy entry's translation was written for, from gettext's `#| msgid` comment. */
export function previousEnglishOf({ comments }: GetTextTranslation): string | undefined {
  // Poedit wraps a long text into several quoted strings.
  const strings = comments?.previous?.split(/^msgid /m)[1]?.match(/"(?:[^"\\]|\\["\\nrt])*"/g);
  return strings?.map((quoted) => JSON.parse(quoted) as string).join('');
}

export function setTranslation(entry: GetTextTranslation, text: string): void {
  const { flag: _flag, previous: _previous, ...comments } = entry.comments ?? {};
  entry.msgstr = [text];
  entry.comments = comments;
}

function updatedEntry(
  { msgctxt, msgid, comment }: SourceEntry,
  earlier: GetTextTranslation | undefined,
): GetTextTranslation {
  const text = earlier?.msgstr[0] ?? '';
  const entry = { msgctxt, msgid, msgstr: [text], comments: { ...earlier?.comments, extracted: comment } };
  if (earlier === undefined) return entry;
  const writtenFor = isTranslated(earlier) ? earlier.msgid : previousEnglishOf(earlier);
  // A translator's own fuzzy mark stays. The command's mark goes when the English is changed back.
  const isCurrent = writtenFor === msgid && (isTranslated(earlier) || earlier.msgid !== msgid);
  if (text === '' || isCurrent) setTranslation(entry, text);
  else if (writtenFor !== undefined)
    Object.assign(entry.comments, { flag: 'fuzzy', previous: `msgid ${JSON.stringify(writtenFor)}` });
  return entry;
}
