import type { Line, Phase } from './model.ts';

/** A run of lines in one phase. `fact` is that of the last, and `at` the moment that it describes. */
export type Chapter = Line & { readonly from: number };

const PARTITIONED: readonly Phase[] = ['cut', 'refused', 'diverged'];

/** The line that was true at a time; null before the first. */
export function lineAt(lines: readonly Line[], at: number): Line | null {
  return lines.findLast((line) => line.at <= at) ?? null;
}

/** The turns of a run. Times without any fault or conflict are left out. */
export function chaptersOf(lines: readonly Line[]): Chapter[] {
  const chapters: Chapter[] = [];
  let previous: Phase = 'connected';
  for (const line of lines) {
    // If the sides change, it is still the same partition.
    if (line.phase === 'cut' && previous !== 'cut' && PARTITIONED.includes(previous)) continue;
    const from = line.phase === previous && previous !== 'connected' ? chapters.pop()?.from : undefined;
    if (line.phase !== 'connected') chapters.push({ ...line, from: from ?? line.at });
    previous = line.phase;
  }
  return chapters;
}

/** The chapters of the partition that shows most: the last with a split brain, or else with an unserved write. */
export function mainChapters(chapters: readonly Chapter[]): Chapter[] {
  const episodes: Chapter[][] = [];
  for (const [i, chapter] of chapters.entries()) {
    const isNew =
      PARTITIONED.includes(chapter.phase) && !PARTITIONED.includes(chapters[i - 1]?.phase ?? 'down');
    if (isNew || episodes.length === 0) episodes.push([]);
    episodes.at(-1)?.push(chapter);
  }
  const lastWith = (phase: Phase): Chapter[] | undefined =>
    episodes.findLast((episode) => episode.some((chapter) => chapter.phase === phase));
  const main = lastWith('diverged') ?? lastWith('refused') ?? episodes.at(-1) ?? [];
  return main.filter((chapter) => chapter === main.findLast(({ phase }) => phase === chapter.phase));
}
