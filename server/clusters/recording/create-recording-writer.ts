import { CHECKPOINT_EVERY } from '../../../shared/recording/recording.ts';
import { SnapshotWriter } from './snapshot-writer.ts';
import { Recorder } from './recorder.ts';
import { RecordingWriter } from './recording-writer.ts';
import { describeError } from '../../log.ts';
import type { StoreError } from '../../stores/store.ts';
import type { ClusterDeps } from '../cluster-deps.ts';
import type { Opened } from '../opening.ts';

/** Everybody comes back at once to a class that was opened. A checkpoint waits so long for them, virtual milliseconds. */
const SETTLING_MS = 5000;

/** Writes a class down: its recording, and the bookmark beside it. What fails beside the recording is only logged. */
export function createRecordingWriter(
  opened: Opened,
  { store, clock, gauge, log }: ClusterDeps,
  hooks: { readonly computedMs: () => number; readonly onBroken: (error: StoreError) => void },
): RecordingWriter {
  const { id } = opened.simulation.header;
  const recorder = new Recorder(opened.log, opened.chain, clock, gauge, hooks.onBroken);
  const onFailure = (error: unknown) =>
    log.warn({ recording: id, ...describeError(error) }, 'failed to write a restart snapshot');
  const { computedMs } = hooks;
  const snapshotWriter = new SnapshotWriter({ id, store, recorder, clock, computedMs, onFailure }, opened);
  const { checkpointer, simulation, snapshotOffset } = opened;
  const soonest = snapshotOffset === null ? 0 : simulation.now - CHECKPOINT_EVERY + SETTLING_MS;
  const lastCheckpoint = Math.max(opened.lastCheckpoint, soonest);
  return new RecordingWriter(recorder, { checkpointer, lastCheckpoint }, clock, snapshotWriter, (error) =>
    log.error({ recording: id, ...describeError(error) }, 'a checkpoint was skipped'),
  );
}
