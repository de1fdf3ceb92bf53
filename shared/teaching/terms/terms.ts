import { t } from './messages.ts';

export type TermId = Parameters<typeof t>[0];

/** A stretch of text. `term` is null for the text between terms. */
export type TextPart = { readonly text: string; readonly term: TermId | null };

export const TERM_IDS: readonly TermId[] = [
  'node',
  'cluster',
  'replica',
  'client',
  'confirmed',
  'partition',
  'heal',
  'timeout',
  'heartbeat',
  'leader',
  'follower',
  'primary',
  'election',
  'failover',
  'majority',
  'quorum',
  'stale',
  'history',
  'linearizable',
  'consistency',
  'availability',
  'partition-tolerance',
  'cap',
  'cp',
  'ap',
  'eventual-consistency',
  'causal-consistency',
  'split-brain',
  'conflict',
  'concurrent',
  'merge',
  'timestamp',
  'last-write-wins',
  'vector-clock',
  'siblings',
  'crdt',
  'latency',
  'shard',
  'transaction',
  'coordinator',
  'lease',
];

/** Chinese has no spaces, so only these characters can make a form part of a longer word. */
const WORD_CHARACTER = /[\p{Script=Latin}\d]/u;

export function termName(term: TermId): string {
  return formsOf(term)[0] ?? term;
}

/** Splits each paragraph so that the first mention of every term, in the active language, is a part of its own. */
export function splitAtTerms(paragraphs: readonly string[]): TextPart[][] {
  // The longest form wins, so that "eventual consistency" is not taken for "consistency".
  const forms = TERM_IDS.flatMap((term) => formsOf(term).map((form) => ({ term, form }))).sort(
    (a, b) => b.form.length - a.form.length,
  );
  const pattern = new RegExp(forms.map(({ form }) => `(${escaped(form)})`).join('|'), 'giu');
  const mentioned = new Set<TermId>();
  return paragraphs.map((paragraph) => {
    const parts: TextPart[] = [];
    let done = 0;
    for (const match of paragraph.matchAll(pattern)) {
      const [text, ...groups] = match;
      const term = forms[groups.indexOf(text)]?.term;
      if (term === undefined || mentioned.has(term) || !isWholeWord(paragraph, match.index, text)) continue;
      mentioned.add(term);
      parts.push({ text: paragraph.slice(done, match.index), term: null }, { text, term });
      done = match.index + text.length;
    }
    return [...parts, { text: paragraph.slice(done), term: null }].filter(({ text }) => text !== '');
  });
}

/** In the order of their first mention. */
export function termsIn(paragraphs: readonly string[]): TermId[] {
  return splitAtTerms(paragraphs).flatMap((parts) => parts.flatMap(({ term }) => term ?? []));
}

function formsOf(term: TermId): string[] {
  return t(term)
    .split(/[,，、]/u)
    .map((form) => form.trim());
}

function escaped(form: string): string {
  return form.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

function isWholeWord(paragraph: string, start: number, word: string): boolean {
  const continuesWordAt = (index: number): boolean =>
    WORD_CHARACTER.test(paragraph.charAt(index - 1)) && WORD_CHARACTER.test(paragraph.charAt(index));
  return !continuesWordAt(start) && !continuesWordAt(start + word.length);
}
