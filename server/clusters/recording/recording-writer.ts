import type { Entry } from '#shared/engine/command.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { asShared } from '#shared/engine/sharing/shared-simulation.ts';
import { contentOf } from '#shared/recording/codec.ts';
import type { RecordingPosition } from '#shared/recording/read.ts';
import { entryLine, type Checkpointer } from '#shared/recording/recording.ts';
import type { Clock } from '#server/base/clock.ts';
import { StoreError } from '#server/stores/store.ts';
import type { SnapshotWriter } from './snapshot-writer.ts';
import { Checkpoints, contentAfter } from './checkpoints.ts';
import type { Recorder } from './recorder.ts';

/** Virtual milliseconds between checkpoints in a shared run. One more at its end lets readers verify the replay. */
const SHARED_CHECKPOINT_EVERY = 120_000;

/**
 * Writes entries, preceded by any finished checkpoint, and updates the restart snapshot from the checkpoints.
 * Checkpoints are only an optimization for readers, so one that fails is skipped. Clusters that share a run get no
 * restart snapshot, because they reopen faster by replaying that run together.
 */
export class RecordingWriter {
  readonly #recorder: Recorder;
  readonly #checkpoints: Checkpoints;
  readonly #snapshotWriter: SnapshotWriter;
  readonly #onSkipped: (error: unknown) => void;

  /** `onSkipped`: called with the reason when a checkpoint is skipped. */
  constructor(
    recorder: Recorder,
    { checkpointer, lastCheckpoint }: { checkpointer: Checkpointer; lastCheckpoint: number },
    clock: Clock,
    snapshotWriter: SnapshotWriter,
    onSkipped: (error: unknown) => void,
  ) {
    this.#recorder = recorder;
    this.#checkpoints = new Checkpoints({ checkpointer, lastAt: lastCheckpoint }, clock, onSkipped);
    this.#snapshotWriter = snapshotWriter;
    this.#onSkipped = onSkipped;
  }

  /**
   * Appends entries. The simulation must not change until this resolves. If it throws StoreError, none was appended,
   * unless the kind is `unknown`. `isUrgent`: whether a command is waiting that no checkpoint may delay.
   */
  async write(simulation: Simulation, entries: readonly Entry[], isUrgent?: () => boolean): Promise<void> {
    const shared = asShared(simulation);
    const place = this.#placeOf(simulation);
    if (shared === null) {
      const isWanted = this.#snapshotWriter.isWanted(this.#checkpoints.costMs);
      await this.#checkpoints.pass(simulation, place, isWanted, isUrgent);
    } else if (entries.some(({ command }) => command.kind === 'end')) {
      await this.#checkpoints.pass(simulation, place, true);
      await this.#checkpoints.settled();
    } else if (!shared.isBetweenStops && simulation.now - this.#checkpoints.lastAt >= SHARED_CHECKPOINT_EVERY)
      await this.#checkpoints.pass(simulation, place, false);
    await this.#append(simulation, entries);
  }

  /** Appends entries, preceded by the pending checkpoint. */
  async #append(simulation: Simulation, entries: readonly Entry[]): Promise<void> {
    const contents = entries.map((entry) => contentOf(entryLine(entry)));
    // A lecture that decides by hand writes 2,000 horizons a second. Syncing each would delay the decisions.
    const sync = entries.every(({ command }) => command.kind === 'horizon') ? 'later' : 'soon';
    const { made } = this.#checkpoints;
    if (made === null) return this.#recorder.append(contents, sync);
    try {
      await this.#recorder.append([contentAfter(simulation.seq, made), ...contents], sync);
    } catch (error) {
      if (error instanceof StoreError) throw error;
      // Nothing was written: a line exceeded the maximum string length, which only a checkpoint can.
      this.#checkpoints.leaveOut(error);
      return this.#recorder.append(contents, sync);
    }
    this.#checkpoints.written();
    if (asShared(simulation) === null) this.#snapshotWriter.passed(made.place, made.state);
  }

  #placeOf({ seq, now }: Simulation): RecordingPosition {
    return { ...this.#recorder.place, seq, at: now };
  }

  /** The recording's size. */
  get bytes(): number {
    return this.#recorder.place.bytes;
  }

  applied(entries: readonly Entry[]): void {
    this.#snapshotWriter.applied(entries);
  }

  /** Resolves when everything written is synced to disk. Throws StoreError. */
  durable(): Promise<void> {
    return this.#recorder.durable();
  }

  /** Closes the recording. `simulation`: the state to resume from; null if it is not safe to snapshot. */
  async close(simulation: Simulation | null): Promise<void> {
    try {
      if (simulation !== null) await this.#writeSnapshot(simulation);
    } catch (error) {
      this.#onSkipped(error);
    } finally {
      await this.#recorder.close();
    }
  }

  /** Writes a final checkpoint and restart snapshot, so that the class reopens without a replay. */
  async #writeSnapshot(simulation: Simulation): Promise<void> {
    await Promise.all([this.#snapshotWriter.settled(), this.#checkpoints.settled()]);
    if (simulation.class.ended) return this.#snapshotWriter.remove();
    if (!this.#snapshotWriter.isBehind || asShared(simulation) !== null) return;
    if (this.#checkpoints.made === null) {
      await this.#checkpoints.take(simulation, this.#placeOf(simulation));
      await this.#checkpoints.settled();
    }
    const { made } = this.#checkpoints;
    if (made === null) return;
    await this.#recorder.append([contentAfter(simulation.seq, made)]);
    await this.#snapshotWriter.write(made.place, made.state);
  }
}
