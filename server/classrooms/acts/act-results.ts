import type { ClusterSummary } from '#shared/analysis/summary.ts';
import type { Header } from '#shared/engine/header.ts';
import { readHeader } from '#shared/recording/read.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { readText } from '#server/stores/read-text.ts';
import type { Store } from '#server/stores/store.ts';
import type { ActHistory } from '../state/act-history.ts';
import type { StoredResult } from '../state/stored-result.ts';

export type PlayedCluster = {
  readonly header: Header;
  readonly summary: ClusterSummary;
  readonly isIdle: boolean;
};

/** How an act went, with its clusters grouped by what they played. */
export function resultsOf(clusters: readonly PlayedCluster[]): StoredResult[] {
  const results = new Map<string, StoredResult>();
  for (const { header, summary, isIdle } of clusters) {
    const { id, system, workload } = header;
    const { writes, conflicts } = summary;
    const key = `${system} ${workload}`;
    const known = results.get(key);
    results.set(key, {
      system,
      workload,
      clusters: (known?.clusters ?? 0) + 1,
      recording: known?.recording ?? id,
      writes: {
        ok: (known?.writes.ok ?? 0) + writes.ok,
        fail: (known?.writes.fail ?? 0) + writes.fail,
        info: (known?.writes.info ?? 0) + writes.info,
        abandoned: (known?.writes.abandoned ?? 0) + writes.abandoned,
        lost: (known?.writes.lost ?? 0) + writes.lost,
      },
      conflicts: (known?.conflicts ?? 0) + conflicts,
      isIdle: isIdle && (known?.isIdle ?? true),
    });
  }
  return [...results.values()];
}

/**
 * Recomputes, from the recordings, the results that a crash kept from being stored. `includesLast`: the last act too, if
 * all its recordings have ended. Throws what `Jobs.run` throws.
 */
export async function restoreResults(
  history: ActHistory,
  includesLast: boolean,
  store: Store,
  jobs: Jobs,
): Promise<void> {
  const acts = history.all;
  for (const [index, { clusters, results }] of acts.entries()) {
    const isLast = index === acts.length - 1;
    if (results !== null || (isLast && !includesLast)) continue;
    const played: PlayedCluster[] = [];
    for (const id of clusters) {
      const text = (await readText(store, id)) ?? '';
      const header = readHeader(text.split('\n', 1).join());
      if (header === null) continue;
      const run = await jobs.run('summarizeRecording', { text, ifEnded: isLast }, [header.engine]);
      if (run !== null) played.push({ header, ...run });
    }
    if (played.length === 0 || (isLast && played.length < clusters.length)) continue;
    await history.conclude(index + 1, resultsOf(played));
  }
}
