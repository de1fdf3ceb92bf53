import type { Command } from '#shared/engine/command.ts';
import type { Header } from '#shared/engine/header.ts';
import type { Disk } from '#server/stores/disk.ts';
import { SnapshotWriter } from '#server/clusters/recording/snapshot-writer.ts';
import { loadSnapshot } from '#server/clusters/recording/restart-snapshot.ts';
import { noteHeard } from '#server/clusters/seats/feeds.ts';
import { continueRecording, createRecording, type ResumedRecording } from '#server/clusters/opening.ts';
import { Recorder } from '#server/clusters/recording/recorder.ts';
import { RecordingWriter } from '#server/clusters/recording/recording-writer.ts';
import { realClock, type Clock } from '#server/base/clock.ts';
import { openFileStore } from '#server/stores/file.ts';
import type { Store } from '#server/stores/store.ts';

/** No time passes by computing: how busy the machine is decides nothing. */
const noTime: Clock = { ...realClock, now: () => 0 };

/** A machine on which every look at the clock takes half a millisecond, so that long work is done in many slices. */
export function slowClock(): Clock {
  let now = 0;
  return {
    ...realClock,
    now: () => (now += 0.5),
    after: (_, task) => {
      const next = setImmediate(task);
      return () => clearImmediate(next);
    },
  };
}

const noPause = () => Promise.resolve();

/** The cluster and the recording of a class, without its people. */
export class SnapshottedClass {
  readonly store: Store;
  readonly opened: ResumedRecording;
  readonly failures: unknown[] = [];
  /** Whether every checkpoint has a restart snapshot. */
  writesSnapshots = true;
  readonly #snapshotWriter: SnapshotWriter;
  readonly #writer: RecordingWriter;

  private constructor(store: Store, opened: ResumedRecording, clock: Clock) {
    this.store = store;
    this.opened = opened;
    opened.simulation.world.onInput = (node, input) => noteHeard(opened.heard, node, input);
    const fail = (error: unknown) => void this.failures.push(error);
    const gauge = { appended: () => undefined, synced: () => undefined };
    const recorder = new Recorder(opened.log, opened.chain, clock, gauge, fail);
    let computed = 0;
    const computedMs = () => (this.writesSnapshots ? (computed += 100) : computed);
    let openedAgo = 0;
    const later = { ...clock, now: () => clock.now() + openedAgo };
    this.#snapshotWriter = new SnapshotWriter(
      { id: opened.simulation.header.id, store, recorder, clock: later, computedMs, onFailure: fail },
      opened,
    );
    // Everybody is there: a restart snapshot may ask for a checkpoint.
    openedAgo = 60_000;
    this.#writer = new RecordingWriter(recorder, opened, clock, this.#snapshotWriter, fail);
  }

  static async create(
    folder: string,
    header: Header,
    disk?: Disk,
    clock = noTime,
  ): Promise<SnapshottedClass> {
    const store = await openFileStore(folder, disk);
    const opened = await createRecording(store, header);
    return new SnapshottedClass(store, opened, clock);
  }

  /** Carries commands out at their times, each once it is written, as the server does. */
  async live(commands: readonly { readonly at: number; readonly command: Command }[]): Promise<void> {
    const { simulation, requestIds } = this.opened;
    for (const { at, command } of commands) {
      simulation.advance(at);
      if (simulation.refuse(command) !== null) continue;
      const seq = simulation.seq + 1;
      const entry = { seq, at, command, ref: `ref-${String(seq).padStart(8, '0')}` };
      await this.#writer.write(simulation, [entry]);
      simulation.apply(entry);
      requestIds.recorded(entry.ref, seq);
      this.#snapshotWriter.applied([entry]);
      await this.#snapshotWriter.settled();
    }
  }

  /** `true`: as at a planned stop, with a last restart snapshot. */
  async close(isPlanned: boolean): Promise<void> {
    await this.#writer.close(isPlanned ? this.opened.simulation : null);
    await this.store.close();
  }
}

/** Opens a class at its restart snapshot; or from its whole recording, as if there were no restart snapshot. */
export async function reopen(
  folder: string,
  id: string,
  how: 'bookmark' | 'whole',
): Promise<ResumedRecording> {
  const store = await openFileStore(folder);
  try {
    const snapshot = how === 'whole' ? null : await loadSnapshot(store, id, noPause);
    if (how === 'bookmark' && snapshot === null) throw new Error('there is no bookmark');
    const found = await store.open(id, { from: snapshot?.place ?? null, pause: noPause });
    if (found === undefined) throw new Error('there is no class');
    if (found.whole !== (how === 'whole')) throw new Error('the bookmark is of lines that are not there');
    const opened = await continueRecording(found, id, snapshot, noPause);
    await found.log?.close();
    return opened;
  } finally {
    await store.close();
  }
}
