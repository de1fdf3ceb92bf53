import { summarize } from '../../../shared/analysis/summary.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import { readIncrementally } from '../../../shared/recording/read.ts';
import type { Recording } from '../../../shared/recording/recording.ts';
import { Replay, ReplayError } from '../../../shared/recording/replay.ts';
import type { ActResult } from '../../../shared/wire/act-result.ts';
import type { Background } from '../../clusters/background.ts';
import { loadEngine } from '../../engines.ts';
import { readText } from '../../stores/read-text.ts';
import type { Store } from '../../stores/store.ts';
import type { ActHistory } from '../state/act-history.ts';

/** Virtual milliseconds replayed between two yields. */
const STRIDE = 100;

/** How an act went, with its clusters grouped by what they played. `pause` is awaited between clusters. */
export async function resultsOf(
  simulations: readonly Simulation[],
  pause: () => Promise<void>,
): Promise<ActResult[]> {
  const results = new Map<string, ActResult>();
  for (const simulation of simulations) {
    const { id, system, workload } = simulation.header;
    const { writes, conflicts } = summarize(simulation);
    await pause();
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
        lost: (known?.writes.lost ?? 0) + writes.lost,
      },
      conflicts: (known?.conflicts ?? 0) + conflicts,
    });
  }
  return [...results.values()];
}

/**
 * Recomputes, from the recordings, the results that a crash kept from being stored. `includesLast`: the last act too, if
 * all its recordings have ended. Throws StoreError and Cancelled.
 */
export async function restoreResults(
  history: ActHistory,
  includesLast: boolean,
  store: Store,
  background: Background,
): Promise<void> {
  const acts = history.all;
  for (const [index, { clusters, results }] of acts.entries()) {
    const isLast = index === acts.length - 1;
    if (results !== null || (isLast && !includesLast)) continue;
    const recordings: Recording[] = [];
    for (const id of clusters) {
      const { recording } = await background.run(readIncrementally((await readText(store, id)) ?? '', null));
      if (recording !== null) recordings.push(recording);
    }
    const ended = recordings.filter(({ entries }) => entries.at(-1)?.command.kind === 'end');
    if (recordings.length === 0 || (isLast && ended.length < clusters.length)) continue;
    const simulations: Simulation[] = [];
    for (const recording of recordings) {
      await loadEngine(recording.header);
      simulations.push(await background.run(replayToEnd(recording)));
    }
    await history.conclude(index + 1, await resultsOf(simulations, () => background.pause()));
  }
}

/** A recording that cannot be replayed to its end counts as far as it goes. */
function* replayToEnd(recording: Recording): Generator<void, Simulation> {
  const replay = new Replay(recording);
  try {
    while (replay.prepare()) yield;
    replay.seek(recording.checkpoints.at(-1)?.at ?? 0);
    do {
      replay.play(Math.min(replay.end, replay.simulation.now + STRIDE));
      yield;
    } while (replay.simulation.now < replay.end);
  } catch (error) {
    if (!(error instanceof ReplayError)) throw error;
  }
  return replay.simulation;
}
