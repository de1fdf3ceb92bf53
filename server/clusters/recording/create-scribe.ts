import { CHECKPOINT_EVERY } from '../../../shared/recording/recording.ts';
import { Bookmarker } from './bookmarker.ts';
import { Recorder } from './recorder.ts';
import { Scribe } from './scribe.ts';
import { describeError } from '../../log.ts';
import type { StoreError } from '../../stores/store.ts';
import type { ClusterParts } from '../cluster-parts.ts';
import type { Opened } from '../opening.ts';

/** Everybody comes back at once to a class that was opened. A checkpoint waits so long for them, virtual milliseconds. */
const SETTLING_MS = 5000;

/** Writes a class down: its recording, and the bookmark beside it. What fails beside the recording is only logged. */
export function createScribe(
  opened: Opened,
  { store, clock, gauge, log }: ClusterParts,
  hooks: { readonly computedMs: () => number; readonly onBroken: (error: StoreError) => void },
): Scribe {
  const { id } = opened.simulation.header;
  const recorder = new Recorder(opened.log, opened.chain, clock, gauge, hooks.onBroken);
  const onFailure = (error: unknown) =>
    log.warn({ recording: id, ...describeError(error) }, 'failed to write a restart snapshot');
  const { computedMs } = hooks;
  const bookmarker = new Bookmarker({ id, store, recorder, clock, computedMs, onFailure }, opened);
  const { checkpointer, simulation, bookmarked } = opened;
  const soonest = bookmarked === null ? 0 : simulation.now - CHECKPOINT_EVERY + SETTLING_MS;
  const lastCheckpoint = Math.max(opened.lastCheckpoint, soonest);
  return new Scribe(recorder, { checkpointer, lastCheckpoint }, clock, bookmarker, (error) =>
    log.error({ recording: id, ...describeError(error) }, 'a checkpoint was skipped'),
  );
}
