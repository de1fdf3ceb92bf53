import { mainChapters, type Chapter as Turn } from '#shared/analysis/narrative/chapters.ts';
import type { TradeOff } from '#shared/analysis/trade-off.ts';
import type { Chapter, FreePlayChapter } from '#shared/story/model.ts';

/** More runs could not be read from the last row. */
export const SHOWN_RUNS_MAX = 4;

export type ClosingRun = FreePlayChapter & { readonly tradeOff: TradeOff };

/** For the last few systems and workloads, the last run that tested most. */
export function closingRuns(chapters: readonly Chapter[]): ClosingRun[] {
  const chosen = new Map<string, ClosingRun>();
  for (const chapter of chapters.toReversed()) {
    if (chapter.kind !== 'free-play' || chapter.tradeOff === null) continue;
    const { system, workload, tradeOff } = chapter;
    const key = `${system} ${workload}`;
    const later = chosen.get(key);
    const isBetter =
      later === undefined ? chosen.size < SHOWN_RUNS_MAX : testsBoth(tradeOff) && !testsBoth(later.tradeOff);
    if (isBetter) chosen.set(key, { ...chapter, tradeOff });
  }
  return chapters.flatMap(({ id }) => [...chosen.values()].filter((run) => run.id === id));
}

/** The turns of the main partition, if the class had a single run. */
export function onlyRunsTurns([only, ...others]: readonly Chapter[]): Turn[] {
  if (only?.kind !== 'free-play' || others.length > 0 || only.totals?.clusters !== 1) return [];
  return mainChapters(
    only.moments.flatMap((moment) => (moment.kind === 'fact' ? { ...moment, from: moment.at } : [])),
  );
}

function testsBoth({ consistency, availability }: TradeOff): boolean {
  return consistency !== 'untested' && availability !== 'untested';
}
