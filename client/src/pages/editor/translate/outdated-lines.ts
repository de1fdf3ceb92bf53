import type { Lesson } from '#shared/teaching/lesson.ts';
import { linesOf } from '#shared/teaching/translation/lines.ts';

/** The translation of a line that the lesson had before an edit. It stays in the draft until the teacher reviews it. */
export type OutdatedLine = { readonly line: string; readonly translation: string };

/** The share of letter pairs that an edited line still has in common with what it was. */
const SIMILARITY_MIN = 0.5;

export function outdatedLines(lesson: Lesson, translations: ReadonlyMap<string, string>): OutdatedLine[] {
  const current = new Set(linesOf(lesson).map(({ text }) => text));
  return [...translations]
    .filter(([line, translation]) => !current.has(line) && translation.trim() !== '')
    .map(([line, translation]) => ({ line, translation }));
}

/** Pairs each of `lines` with the outdated line that it most likely replaced, as gettext's `msgmerge` does. */
export function matchOutdated(
  lines: readonly string[],
  outdated: readonly OutdatedLine[],
): Map<string, OutdatedLine> {
  const matches = new Map<string, OutdatedLine>();
  if (outdated.length === 0) return matches;
  const earlier = outdated.map((old) => ({ old, pairs: letterPairs(old.line) }));
  const candidates = lines.flatMap((line) => {
    const own = letterPairs(line);
    return earlier
      .map(({ old, pairs }) => ({ line, old, score: similarity(own, pairs) }))
      .filter(({ score }) => score >= SIMILARITY_MIN);
  });
  const taken = new Set<OutdatedLine>();
  for (const { line, old } of candidates.sort((a, b) => b.score - a.score)) {
    if (matches.has(line) || taken.has(old)) continue;
    matches.set(line, old);
    taken.add(old);
  }
  return matches;
}

function letterPairs(text: string): Set<string> {
  const padded = ` ${text.toLowerCase()} `;
  return new Set(Array.from({ length: padded.length - 1 }, (_, i) => padded.slice(i, i + 2)));
}

/** The Sørensen–Dice coefficient. */
function similarity(first: ReadonlySet<string>, second: ReadonlySet<string>): number {
  let common = 0;
  for (const pair of first) if (second.has(pair)) common++;
  return (2 * common) / (first.size + second.size);
}
