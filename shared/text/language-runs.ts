import { keysOf, lookUp } from '#shared/base/table.ts';
import { SOURCE_LANGUAGE } from './catalogue.ts';
import { clauseDigest, clausesOf, hasWord } from './line-digests.ts';
import { hasRightToLeft } from './lists.ts';
import { writtenForm } from './match-language.ts';
import type { TextScope } from './scope.ts';
import { writingOf, type Writing } from './writing.ts';

/** A stretch of text in one language. */
export type Run = Writing & { readonly text: string };

/** The writing of a text as a whole, and its runs. */
export type MarkedText = Writing & { readonly runs: readonly Run[] };

/** A scope that names its language. */
type Scope = TextScope & { readonly language: string };

const LATIN_WORD = /\p{Script=Latin}{2,}/gu;
const NON_LATIN_LETTER = /[^\P{L}\p{Script=Latin}]/gu;
/** Words in another script, with the spaces, digits and punctuation between them. */
const NON_LATIN_PHRASE = /([^\P{L}\p{Script=Latin}](?:\P{Script=Latin}*[^\P{L}\p{Script=Latin}])?\p{M}*)/u;
/** A person's name that `isolate` has marked says nothing about the sentence around it. */
const ISOLATED_NAME = /\u2068[^\u2068\u2069]*\u2069/gu;
/** For a teacher's poll, or a lesson that does not name its language. */
const UNKNOWN_RIGHT_TO_LEFT: Writing = { lang: undefined, dir: 'rtl' };

/**
 * Finds the languages in a text: a lesson's line, which may lack its translation, or one of the product's sentences,
 * which may quote such a line or a translated name. The text as a whole takes the writing of most of its clauses.
 * `dir="auto"` would not do, because it follows the first letter, and many lines begin with a name such as n4.
 */
export function markText(text: string, scope: Scope): MarkedText {
  const clauses = clausesOf(text).map((clause) => (hasWord(clause) ? markClause(clause, scope) : clause));
  const worded = clauses.filter((clause) => typeof clause !== 'string');
  const shareOf = (writing: Writing): number =>
    worded.reduce((sum, one) => sum + (isSameWriting(one, writing) ? lengthOf(one) : 0), 0);
  const { lang, dir } = [...worded].sort((a, b) => shareOf(b) - shareOf(a))[0] ?? productWriting(scope);
  const runs: Run[] = [];
  for (const clause of clauses) {
    if (typeof clause !== 'string') for (const run of clause.runs) append(runs, run);
    else append(runs, { ...(runs.at(-1) ?? { lang, dir }), text: clause });
  }
  return { lang, dir, runs: withEndsOutside(runs, { lang, dir }) };
}

export function isSameWriting(a: Writing, b: Writing): boolean {
  return a.lang === b.lang && a.dir === b.dir;
}

function markClause(text: string, scope: Scope): MarkedText {
  const whole = (writing: Writing): MarkedText => ({ ...writing, runs: [{ ...writing, text }] });
  const { lineDigests = {} } = scope;
  const digest = clauseDigest(text);
  const known = keysOf(lineDigests).find((tag) => lookUp(lineDigests, tag)?.includes(digest));
  if (known !== undefined) return whole(writingOf(known));

  const nonLatin = nonLatinWriting(text, scope);
  if (nonLatin !== null && isMostlyNonLatin(text, scope)) return whole(nonLatin);
  const around = productWriting(scope);
  const runs = text
    .split(NON_LATIN_PHRASE)
    .map((piece, index) => ({ ...(index % 2 === 1 ? (nonLatin ?? around) : around), text: piece }));
  return { ...around, runs };
}

/** The server lists a lesson's own lines only if the product has no messages in their language. */
export function listsOwnLines({ language, lineDigests = {} }: Scope): boolean {
  return lookUp(lineDigests, language) !== undefined;
}

/** Of text that is not among the digests. If an earlier release sent none, the script may still tell it apart. */
function productWriting(scope: Scope): Writing {
  const isEnglish = listsOwnLines(scope) || !/-(?:Latn|Hans)$/.test(writtenForm(scope.language));
  return writingOf(isEnglish ? SOURCE_LANGUAGE : scope.language);
}

/** Null if nothing is known about the text's non-Latin letters. */
function nonLatinWriting(text: string, { language }: Scope): Writing | null {
  const own = writingOf(language);
  const letters = text.replace(ISOLATED_NAME, '').match(NON_LATIN_LETTER);
  if (own.dir === 'ltr' && letters?.every(hasRightToLeft)) return UNKNOWN_RIGHT_TO_LEFT;
  return writtenForm(language).endsWith('-Latn') ? null : own;
}

/** Where the lesson's lines are listed, another clause is usually an English one that contains a translated name. */
function isMostlyNonLatin(text: string, scope: Scope): boolean {
  const lettersOf = (pattern: RegExp): number =>
    text.replace(ISOLATED_NAME, '').match(pattern)?.join('').length ?? 0;
  return lettersOf(NON_LATIN_LETTER) > lettersOf(LATIN_WORD) * (listsOwnLines(scope) ? 3 : 0.5);
}

/** In a run of the opposite direction, a last space or the end of a quotation around it would be on the wrong side. */
function withEndsOutside(runs: readonly Run[], whole: Writing): Run[] {
  const moved: Run[] = [];
  for (const { text, ...writing } of runs) {
    const end = writing.dir === whole.dir ? text.length : ownLength(text);
    append(moved, { ...writing, text: text.slice(0, end) });
    append(moved, { ...whole, text: text.slice(end) });
  }
  return moved;
}

function ownLength(text: string): number {
  const quote = text.lastIndexOf('”');
  const endsOuterQuotation = quote !== -1 && !text.includes('“') && !hasWord(text.slice(quote));
  return endsOuterQuotation ? quote : text.trimEnd().length;
}

function lengthOf({ runs }: MarkedText): number {
  return runs.reduce((sum, { text }) => sum + text.length, 0);
}

function append(runs: Run[], run: Run): void {
  const last = runs.at(-1);
  if (last !== undefined && isSameWriting(last, run))
    runs.splice(-1, 1, { ...run, text: last.text + run.text });
  else if (run.text !== '') runs.push(run);
}
