import { platform } from '#platform';
import type { Entry } from '../../../shared/engine/command.ts';
import type { State } from '../../../shared/engine/api.ts';
import type { Place } from '../../../shared/recording/read.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Clock } from '../../clock.ts';
import type { Store } from '../../stores/store.ts';
import { packSnapshot, type RestartSnapshot } from './restart-snapshot.ts';
import type { HeardTable } from '../seats/feeds.ts';
import { noteStopped } from '../seats/presence.ts';
import type { Recorder } from './recorder.ts';
import type { RequestIds } from './request-ids.ts';
import { Slices } from './slices.ts';

/**
 * A bookmark is due after so much work that a reopening would have to do again: computing, milliseconds, or a multiple
 * of what the last bookmark cost, and bytes written. The computing is little because a lecture reopens 200 clusters.
 */
const COMPUTED_MS = 10;
/** So much computing is worth a checkpoint of its own: a large class takes that within seconds. */
const WANTED_MS = 300;
/** Kept small: on a slow machine both the cost and the computing to be repeated grow, so a restart grows with its square. */
const COST_FACTOR = 2;
/** A class that has just opened fills, milliseconds: everybody waits for a place, and there is little to compute again. */
const FILLING_MS = 10_000;
const WRITTEN_BYTES = 1024 * 1024;
/** A rest after each slice of work on a bookmark, milliseconds. */
const REST_MS = 10;

/** All that a class remembers besides its fold. */
export type Memory = {
  readonly requestIds: RequestIds;
  readonly heard: HeardTable;
  readonly stopped: ReadonlyMap<NodeId, 'pause' | 'crash'>;
  /** Where in the recording, in bytes, its bookmark is; null where there was none to begin from. */
  readonly snapshotOffset: number | null;
};

export interface SnapshotWriterDeps {
  readonly id: string;
  readonly store: Store;
  readonly recorder: Recorder;
  readonly clock: Clock;
  /** Milliseconds that the cluster has been computed for in all. */
  readonly computedMs: () => number;
  /** Told why a bookmark was not written. The class goes on without. */
  readonly onFailure: (error: unknown) => void;
}

/** Writes a bookmark beside the recording now and then, so that the class is soon back after a restart. */
export class SnapshotWriter {
  readonly #deps: SnapshotWriterDeps;
  readonly #requestIds: RequestIds;
  readonly #heard: HeardTable;
  readonly #openedAt: number;
  /** By the recording alone: what the class is about to do may never be written. */
  readonly #stopped: Map<NodeId, 'pause' | 'crash'>;
  /** How much had been computed and written when the last bookmark was made. */
  #last: { readonly computedMs: number; readonly bytes: number };
  #costMs = 0;
  #writing: Promise<void> | null = null;

  constructor(deps: SnapshotWriterDeps, memory: Memory) {
    this.#deps = deps;
    this.#requestIds = memory.requestIds;
    this.#openedAt = deps.clock.now();
    this.#heard = memory.heard;
    this.#stopped = new Map(memory.stopped);
    const { snapshotOffset } = memory;
    // One that had to do without a bookmark has one at its first checkpoint: the next opening is not to take as long.
    this.#last = { computedMs: snapshotOffset === null ? -Infinity : 0, bytes: snapshotOffset ?? 0 };
  }

  /** Whether a reopening would have anything to compute again. */
  get isBehind(): boolean {
    return this.#behindMs > 0;
  }

  /** Whether there is so much to compute again that a bookmark should not wait for the next checkpoint, which costs `checkpointMs`. */
  isWanted(checkpointMs: number): boolean {
    if (this.#deps.clock.now() - this.#openedAt < FILLING_MS) return false;
    const enough = Math.max(WANTED_MS, COST_FACTOR * (checkpointMs + this.#costMs));
    return this.#writing === null && this.#behindMs >= enough;
  }

  get #behindMs(): number {
    return this.#deps.computedMs() - this.#last.computedMs;
  }

  applied(entries: readonly Entry[]): void {
    for (const { command, ref } of entries) noteStopped(this.#stopped, command, ref);
  }

  /** The recording has a checkpoint of `place`, whose `state` nobody changes. */
  passed(place: Place, state: State): void {
    const enough = Math.max(COMPUTED_MS, COST_FACTOR * this.#costMs);
    const isDue = this.#behindMs >= enough || place.bytes - this.#last.bytes >= WRITTEN_BYTES;
    if (isDue && this.#writing === null) void this.write(place, state);
  }

  /** Writes a bookmark of the checkpoint of `place`, whose `state` nobody changes. Never throws. */
  async write(place: Place, state: State): Promise<void> {
    const { computedMs, onFailure } = this.#deps;
    this.#last = { computedMs: computedMs(), bytes: place.bytes };
    const snapshot = {
      place,
      state,
      // Not as of the checkpoint: what was noted since is noted again when the lines after it are folded.
      references: this.#requestIds.latest(),
      stopped: new Map(this.#stopped),
      heard: this.#heard,
    };
    this.#writing = this.#write(snapshot).catch(onFailure);
    await this.#writing;
    this.#writing = null;
  }

  /** Resolves when no bookmark is being written. */
  async settled(): Promise<void> {
    await this.#writing;
  }

  /** An ended class is not gone on with. Throws StoreError. */
  remove(): Promise<void> {
    return this.#deps.store.writeSnapshot(this.#deps.id, null);
  }

  async #write(snapshot: RestartSnapshot): Promise<void> {
    const { id, store, recorder } = this.#deps;
    const lines = await this.#pack(snapshot);
    // A loss of power must not undo lines that the bookmark speaks of.
    await recorder.durable();
    await store.writeSnapshot(id, lines);
  }

  async #pack(snapshot: RestartSnapshot): Promise<string[]> {
    const lines: string[] = [];
    const packing = new Slices(collect(packSnapshot(snapshot, platform.programId), lines), this.#deps.clock);
    await packing.finish(REST_MS);
    this.#costMs = packing.costMs;
    return lines;
  }
}

function* collect(from: Iterable<string>, lines: string[]): Generator<void, void> {
  for (const line of from) {
    lines.push(line);
    yield;
  }
}
