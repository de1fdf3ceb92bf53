import { t } from './messages.ts';
import { OTHER_MEANINGS } from './other-meanings.ts';
import { PhraseFinder } from './phrase-finder.ts';
import { TERM_IDS, type TermId } from './term-ids.ts';

export { TERM_IDS, type TermId };

/** A stretch of text. `term` is null for the text between terms. */
export type TextPart = { readonly text: string; readonly term: TermId | null };

/** One for each language, by its forms. A page may get its translation after it has first used English. */
const finders = new Map<string, PhraseFinder<TermId | null>>();

export function termName(term: TermId): string {
  return formsOf(term)[0] ?? term;
}

/**
 * Splits each paragraph so that the first mention of every term, in the active language, is a part of its own. The
 * terms in `unmarked` stay plain text.
 */
export function splitAtTerms(paragraphs: readonly string[], unmarked: readonly TermId[] = []): TextPart[][] {
  const finder = activeFinder();
  const skipped = new Set(unmarked);
  return paragraphs.map((paragraph) => {
    const parts: TextPart[] = [];
    let done = 0;
    for (const { start, text, meaning: term } of finder.find(paragraph)) {
      if (term === null || skipped.has(term)) continue;
      skipped.add(term);
      parts.push({ text: paragraph.slice(done, start), term: null }, { text, term });
      done = start + text.length;
    }
    return [...parts, { text: paragraph.slice(done), term: null }].filter(({ text }) => text !== '');
  });
}

/** In the order of their first mention. */
export function termsIn(paragraphs: readonly string[], unmarked: readonly TermId[] = []): TermId[] {
  return splitAtTerms(paragraphs, unmarked).flatMap((parts) => parts.flatMap(({ term }) => term ?? []));
}

function activeFinder(): PhraseFinder<TermId | null> {
  const key = TERM_IDS.map((term) => t(term)).join('\n');
  const finder =
    finders.get(key) ??
    new PhraseFinder([
      ...TERM_IDS.flatMap((term) => formsOf(term).map((text) => ({ text, meaning: term }))),
      ...OTHER_MEANINGS.map((text) => ({ text, meaning: null })),
    ]);
  finders.set(key, finder);
  return finder;
}

function formsOf(term: TermId): string[] {
  return t(term)
    .split(/[,，、]/u)
    .map((form) => form.trim())
    .filter((form) => form !== '');
}
