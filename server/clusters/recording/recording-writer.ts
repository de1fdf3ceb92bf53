import type { Entry } from '../../../shared/engine/command.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import { contentOf } from '../../../shared/recording/codec.ts';
import type { Place } from '../../../shared/recording/read.ts';
import { entryLine, type Checkpointer } from '../../../shared/recording/recording.ts';
import type { Clock } from '../../clock.ts';
import { StoreError } from '../../stores/store.ts';
import type { SnapshotWriter } from './snapshot-writer.ts';
import { Checkpoints, contentAfter } from './checkpoints.ts';
import type { Recorder } from './recorder.ts';

/**
 * Writes entries, and before them a checkpoint whenever one is made. A checkpoint is a short cut for readers: one that
 * fails is left out, and the class goes on. Beside the recording a bookmark follows the checkpoints.
 */
export class RecordingWriter {
  readonly #recorder: Recorder;
  readonly #checkpoints: Checkpoints;
  readonly #snapshotWriter: SnapshotWriter;
  readonly #onLeftOut: (error: unknown) => void;

  /** `onLeftOut`: told why a checkpoint was left out. */
  constructor(
    recorder: Recorder,
    { checkpointer, lastCheckpoint }: { checkpointer: Checkpointer; lastCheckpoint: number },
    clock: Clock,
    snapshotWriter: SnapshotWriter,
    onLeftOut: (error: unknown) => void,
  ) {
    this.#recorder = recorder;
    this.#checkpoints = new Checkpoints({ checkpointer, lastAt: lastCheckpoint }, clock, onLeftOut);
    this.#snapshotWriter = snapshotWriter;
    this.#onLeftOut = onLeftOut;
  }

  /** Appends entries. The fold must stand still until then. Throws StoreError, and then none of them is in the recording. */
  async write(simulation: Simulation, entries: readonly Entry[]): Promise<void> {
    const isWanted = this.#snapshotWriter.isWanted(this.#checkpoints.costMs);
    await this.#checkpoints.pass(simulation, this.#placeOf(simulation), isWanted);
    await this.#append(
      simulation,
      entries.map((entry) => contentOf(entryLine(entry))),
    );
  }

  /** Appends what entries say, and before them the checkpoint that was made. */
  async #append(simulation: Simulation, contents: readonly string[]): Promise<void> {
    const { made } = this.#checkpoints;
    if (made === null) return this.#recorder.append(contents);
    try {
      await this.#recorder.append([contentAfter(simulation.seq, made), ...contents]);
    } catch (error) {
      if (error instanceof StoreError) throw error;
      // Nothing was written, because the lines are too long for a text. It must be the checkpoint's.
      this.#checkpoints.leaveOut(error);
      return this.#recorder.append(contents);
    }
    this.#checkpoints.written();
    this.#snapshotWriter.passed(made.place, made.state);
  }

  #placeOf({ seq, now }: Simulation): Place {
    return { ...this.#recorder.place, seq, at: now };
  }

  /** Entries that were written have taken effect. */
  applied(entries: readonly Entry[]): void {
    this.#snapshotWriter.applied(entries);
  }

  /** Resolves when everything written survives a loss of power. Throws StoreError. */
  durable(): Promise<void> {
    return this.#recorder.durable();
  }

  /** Closes the recording. `fold`: where the class stands and may be gone on with; null where it may not. */
  async close(simulation: Simulation | null): Promise<void> {
    try {
      if (simulation !== null) await this.#writeSnapshot(simulation);
    } catch (error) {
      this.#onLeftOut(error);
    } finally {
      await this.#recorder.close();
    }
  }

  /** A last checkpoint with its bookmark: whoever comes back finds the class at once. */
  async #writeSnapshot(simulation: Simulation): Promise<void> {
    await Promise.all([this.#snapshotWriter.settled(), this.#checkpoints.settled()]);
    if (simulation.class.ended) return this.#snapshotWriter.remove();
    if (!this.#snapshotWriter.isBehind) return;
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
