import { memoizeEach } from '#shared/base/memoize.ts';
import { lookUp } from '#shared/base/table.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { listsOwnLines, markText } from '#shared/text/language-runs.ts';
import { clauseDigest, clausesOf, hasWord } from '#shared/text/line-digests.ts';
import { writtenForm } from '#shared/text/match-language.ts';
import { builtInLanguageFor, type TextScope } from '#shared/text/scope.ts';
import type { Lesson } from '../lesson.ts';
import type { Question } from '../questions/question.ts';
import { textScopeOf } from './lesson-scope.ts';
import { lineKey, linesOf, SCRIPT_PLACE } from './lines.ts';
import { sourceOf } from './translate.ts';

/**
 * A lesson's scope for a page that shows its text, with digests of the lines that are not in that page's language. The
 * lines themselves would give answers away.
 */
export const pageScopeOf = memoizeEach((lesson: Lesson): TextScope => {
  const { language = SOURCE_LANGUAGE, source } = lesson;
  if (source === undefined && isWorded(language)) return textScopeOf(lesson);

  const sourceLanguage = source?.language ?? SOURCE_LANGUAGE;
  const sourceLines = new Set(source === undefined ? [] : shownLines(sourceOf(lesson)));
  // Languages share many single words, such as "Status". They matter only if the page has to mark the others anyway.
  const isUntranslated = (line: string): boolean =>
    sourceLines.has(line) &&
    (!isWorded(language) || line.includes(' ') || !/^[\p{Script=Latin}\P{L}]*$/u.test(line));
  const lines = shownLines(lesson);
  const translated = digestsOf(lines.filter((line) => !isUntranslated(line)));
  const untranslated = digestsOf(lines.filter(isUntranslated)).filter((one) => !translated.includes(one));
  // A page takes any other line for the product's, which is English if it has no messages in the lesson's language.
  const isImplied = !isWorded(language) && sourceLanguage === SOURCE_LANGUAGE;
  const lists = [
    ...(isWorded(language) ? [] : [[language, translated] as const]),
    ...(isImplied || untranslated.length === 0 ? [] : [[sourceLanguage, untranslated] as const]),
  ];
  if (lists.length === 0) return textScopeOf(lesson);
  const lineDigests = Object.fromEntries(lists.map(([tag, digests]) => [tag, digests.join(' ')]));
  return { ...textScopeOf(lesson), lineDigests };
});

/**
 * Counts a teacher's poll among a lesson's own lines, as far as it is in their script. A page would otherwise take it
 * for the product's English.
 */
export function withPoll<Scope extends TextScope>(scope: Scope, poll: Question | null): Scope {
  const { language = SOURCE_LANGUAGE, lineDigests = {} } = scope;
  const isTeachersOwn = poll !== null && poll.phrases === undefined;
  if (!isTeachersOwn || !listsOwnLines({ language, lineDigests })) return scope;
  const lines = [poll.text, ...(poll.choices ?? []).map(({ text }) => text)];
  const hasOwnScript = (line: string): boolean =>
    markText(line, { language }).runs.some(({ lang }) => lang === language);
  const digests = digestsOf(lines.filter(hasOwnScript));
  const listed = [lookUp(lineDigests, language), ...digests].join(' ');
  return { ...scope, lineDigests: { ...lineDigests, [language]: listed } };
}

/** Whether the product has its messages in this language. */
function isWorded(language: string): boolean {
  return builtInLanguageFor(language) !== undefined || writtenForm(language) === writtenForm(SOURCE_LANGUAGE);
}

function shownLines(lesson: Lesson): string[] {
  const { names = {} } = lesson.words;
  return linesOf(lesson).map(({ text, place }) =>
    place === SCRIPT_PLACE ? lineKey(lookUp(names, text) ?? text) : text,
  );
}

/** Sorted, so that their order says nothing about the lesson. */
function digestsOf(lines: readonly string[]): string[] {
  return [...new Set(lines.flatMap(clausesOf).filter(hasWord).map(clauseDigest))].sort();
}
