import { lookUp } from '#shared/base/table.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import type { Fact } from '#client/src/features/slide-facts/fact.ts';
import type { TextRange } from '../fields/text-range.ts';
import { ownLanguage } from '../languages.ts';
import { compareFacts } from './fact-differences.ts';
import { numberWordsFor } from './spelled-numbers.ts';

/** What a slide's changed facts say about its texts. */
export type Suspects = {
  /** The numbers, nodes, values and names that those facts used to have, in the lesson's language. */
  readonly words: readonly string[];
  /** Those of `words` that come from the cluster and the steps. Only these can outdate a name or a definition. */
  readonly setupWords: readonly string[];
  /** A claim about a system's behaviour need not name the system, so no word gives it away. */
  readonly isOtherSystem: boolean;
};

/** The facts with mentions that a run produces. The teacher sets up the others. */
const RESULT_KINDS: readonly Fact['kind'][] = ['outcome', 'copy', 'state'];

/** A word is still the old one while this many characters before or after it are. */
const CONTEXT_LENGTH = 4;

/** Chinese has no spaces, so its characters never continue a word. */
const WORD_CHARACTER = /(?!\p{Script=Han})[\p{L}\p{N}]/u;

export function suspectsOf(lesson: Lesson, checked: readonly Fact[], current: readonly Fact[]): Suspects {
  const { changed = [], removed = [] } = compareFacts(checked, current) ?? {};
  const alike = ({ kind, run }: Fact): Fact[] =>
    current.filter((fact) => fact.kind === kind && fact.run === run);
  const lost = [
    ...changed.map(({ before, after }) => ({ kind: before.kind, mentions: lostMentions(before, [after]) })),
    ...removed.map((fact) => ({ kind: fact.kind, mentions: lostMentions(fact, alike(fact)) })),
  ];
  const lostInSetup = lost.filter(({ kind }) => !RESULT_KINDS.includes(kind));
  return {
    words: wordsFor(
      lesson,
      lost.flatMap(({ mentions }) => mentions),
    ),
    setupWords: wordsFor(
      lesson,
      lostInSetup.flatMap(({ mentions }) => mentions),
    ),
    isOtherSystem: changed.some(({ after: { kind } }) => kind === 'system' || kind === 'lessonSystem'),
  };
}

/** Every way in which the lesson may write these mentions. */
function wordsFor(lesson: Lesson, mentions: readonly string[]): string[] {
  const { labels = {}, names = {} } = lesson.words;
  const words = mentions.flatMap((mention) => [
    mention,
    ...numberWordsFor(mention, ownLanguage(lesson)),
    lookUp(labels, mention) ?? '',
    lookUp(names, mention) ?? '',
  ]);
  return [...new Set(words)].filter((word) => word.trim() !== '');
}

function lostMentions({ mentions = {} }: Fact, successors: readonly Fact[]): string[] {
  return Object.entries(mentions).flatMap(([role, word]) =>
    successors.some((fact) => lookUp(fact.mentions ?? {}, role) === word) ? [] : word,
  );
}

/**
 * Where a text has these words, whole and in any case. `earlier` is the text when the facts changed. A word that was
 * typed since is left out, because one fact's old number is often another's new one.
 */
export function findSuspects(text: string, earlier: string, words: readonly string[]): TextRange[] {
  if (words.length === 0) return [];
  const escaped = words
    .toSorted((a, b) => b.length - a.length)
    .map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return [...text.matchAll(new RegExp(escaped.join('|'), 'giu'))]
    .map(({ index, 0: word }) => ({ start: index, end: index + word.length }))
    .filter((range) => isWholeWord(text, range) && wasThereBefore(text, earlier, range));
}

function isWholeWord(text: string, { start, end }: TextRange): boolean {
  const isInsideWord = (at: number): boolean =>
    WORD_CHARACTER.test(text.charAt(at - 1)) && WORD_CHARACTER.test(text.charAt(at));
  return !isInsideWord(start) && !isInsideWord(end);
}

function wasThereBefore(text: string, earlier: string, { start, end }: TextRange): boolean {
  const margin = '\n'.repeat(CONTEXT_LENGTH);
  const [now, then] = [margin + text + margin, margin + earlier + margin];
  const withLeft = now.slice(start, end + CONTEXT_LENGTH);
  const withRight = now.slice(start + CONTEXT_LENGTH, end + 2 * CONTEXT_LENGTH);
  return then.includes(withLeft) || then.includes(withRight);
}
