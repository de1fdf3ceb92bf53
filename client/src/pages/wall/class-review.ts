import { mainChapters, type Chapter } from '../../../../shared/analysis/narrative/chapters.ts';
import { tradeOffOf, type TradeOff } from '../../../../shared/analysis/trade-off.ts';
import type { ActResult } from '../../../../shared/wire/act-result.ts';
import { judgeRecording, recallChapters } from '../../features/analysis/recall.ts';
import { loadTitles } from '../../features/results/titles.ts';
import { fetchRecording, fetchRecordingText } from '../../net/recordings.ts';

/** More runs could not be read from the last row. */
export const SHOWN_RUNS_MAX = 4;

export type ReviewedRun = {
  readonly result: ActResult;
  /** Titles. */
  readonly system: string;
  readonly workload: string;
  readonly tradeOff: TradeOff;
};

/** `story`: only for a class with a single run. */
export type ClassReview = { readonly runs: readonly ReviewedRun[]; readonly story: readonly Chapter[] };

/**
 * Replays a class's recordings, and picks for each system and workload the last run that tested most. Recordings that
 * this browser may not read are skipped.
 */
export async function reviewClass(results: readonly ActResult[]): Promise<ClassReview> {
  const { systems, workloads } = await loadTitles(results);
  const chosen = new Map<string, ReviewedRun>();
  for (const result of results.toReversed()) {
    const key = `${result.system} ${result.workload}`;
    const later = chosen.get(key);
    if (later === undefined ? chosen.size === SHOWN_RUNS_MAX : testsBoth(later.tradeOff)) continue;
    const tradeOff = await loadTradeOff(result.recording);
    if (tradeOff === null || (later !== undefined && !testsBoth(tradeOff))) continue;
    const system = systems.get(result.system) ?? result.system;
    chosen.set(key, {
      result,
      system,
      workload: workloads.get(result.workload) ?? result.workload,
      tradeOff,
    });
  }
  const runs = [...chosen.values()].sort((a, b) => results.indexOf(a.result) - results.indexOf(b.result));
  return { runs, story: await loadStory(results) };
}

function testsBoth({ consistency, availability }: TradeOff): boolean {
  return consistency !== 'untested' && availability !== 'untested';
}

async function loadTradeOff(id: string): Promise<TradeOff | null> {
  const recording = await fetchRecording(id);
  const judged = recording && (await judgeRecording(recording));
  return judged && tradeOffOf(judged.analysed);
}

async function loadStory([only, ...others]: readonly ActResult[]): Promise<Chapter[]> {
  const text = only?.clusters === 1 && others.length === 0 ? await fetchRecordingText(only.recording) : null;
  return text === null ? [] : mainChapters(await recallChapters(text));
}
