import type { Match } from './search-index.ts';
import { piecesOf, termOf, wordsOf } from './terms.ts';

export type SnippetPart = { readonly text: string; readonly isMatch: boolean };

/** In characters. */
const LENGTH = 170;
const LEAD = 40;

/** An excerpt from the line of the section that has most of the matched terms. */
export function snippetOf({ section, terms }: Match): SnippetPart[] {
  const matchedTermsOf = (text: string): string[] =>
    wordsOf(text)
      .map(termOf)
      .filter((term) => terms.has(term));
  const isMatch = (piece: string): boolean => matchedTermsOf(piece).length > 0;
  const termCountOf = (line: string): number => new Set(matchedTermsOf(line)).size;
  const line = section.text
    .split('\n')
    .map((text) => ({ text, termCount: termCountOf(text) }))
    .reduce((best, other) => (other.termCount > best.termCount ? other : best)).text;
  const pieces = piecesOf(line);
  const beforeMatch = pieces.slice(0, Math.max(0, pieces.findIndex(isMatch))).join('');
  const excerpt = excerptAround(line, beforeMatch.length);
  return piecesOf(excerpt).map((text) => ({ text, isMatch: isMatch(text) }));
}

/** It begins and ends between words. */
function excerptAround(line: string, position: number): string {
  const isNearStart = position < LENGTH / 2;
  const start = isNearStart ? 0 : line.lastIndexOf(' ', position - LEAD) + 1;
  const end = line.indexOf(' ', start + LENGTH);
  const excerpt = end === -1 ? line.slice(start) : `${line.slice(start, end)}\u00A0…`;
  return start === 0 ? excerpt : `… ${excerpt}`;
}
