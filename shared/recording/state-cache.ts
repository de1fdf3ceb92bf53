import { isRecord, patch } from '#shared/base/delta.ts';
import type { Checkpoint } from './codec.ts';
import type { State } from '#shared/engine/api.ts';
import { engineOf, createSimulation } from '#shared/engine/engines.ts';
import type { Recording } from './recording.ts';
import { WitnessNeed } from './witness-need.ts';

/** Only every nth checkpoint's state is cached; the others are recomputed on demand. */
const CACHE_EVERY = 6;

/** A checkpoint's index and state. */
export type CachedState = { readonly index: number; readonly state: State };

/** The latest state computed in sequence; `state` is null if it could not be computed. */
type Reached = { readonly index: number; readonly state: State | null };

/**
 * The states of a recording's checkpoints, each computed from the previous one. They are never authoritative: a state
 * that does not match its checkpoint's digest is skipped. The recording may still grow.
 */
export class StateCache {
  readonly #recording: Recording;
  readonly #witnessNeed: WitnessNeed;
  /** The state at every `CACHE_EVERY`th checkpoint, as far as computed. */
  readonly #cached: (State | null)[] = [];
  #reached: Reached | null = null;
  /** Memoised results of `isSound`. */
  readonly #sound = new Map<number, boolean>();
  #isDisabled = false;
  #lastWithoutWitness = -1;

  constructor(recording: Recording) {
    this.#recording = recording;
    this.#witnessNeed = new WitnessNeed(recording);
  }

  /** The index of the last checkpoint at or before a time; -1 when there is none. */
  indexBefore(at: number): number {
    const checkpoints = this.#recording.checkpoints;
    let low = 0;
    let high = checkpoints.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((checkpoints[middle]?.at ?? 0) <= at) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  /** The latest valid state found at or before a time; null if there is none. */
  before(at: number): CachedState | null {
    let sound = -1;
    let unsound = this.indexBefore(at) + 1;
    // A bad state corrupts those derived from it, so binary-search for the last valid one.
    let probe = unsound - 1;
    while (probe > sound) {
      if (this.isSound(probe)) sound = probe;
      else unsound = probe;
      probe = (sound + unsound) >> 1;
    }
    const state = this.soundAt(sound);
    return state === null ? null : { index: sound, state };
  }

  /** The state at a checkpoint; null if the checkpoint does not exist or its state is invalid. */
  soundAt(index: number): State | null {
    return index >= 0 && this.isSound(index) ? this.#stateAt(index) : null;
  }

  /** Whether a checkpoint's state can be computed and matches its digest. */
  isSound(index: number): boolean {
    if (this.#isDisabled) return false;
    let isSound = this.#sound.get(index);
    if (isSound === undefined) {
      const state = this.#stateAt(index);
      isSound =
        state !== null &&
        engineOf(this.#recording.header).digest(state) === this.#recording.checkpoints[index]?.digest;
      this.#sound.set(index, isSound);
    }
    return isSound;
  }

  /** The first checkpoint found to be invalid so far; null if none. */
  get firstUnsound(): Checkpoint | null {
    const found = [...this.#sound].filter(([, isSound]) => !isSound).map(([index]) => index);
    return this.#recording.checkpoints[Math.min(...found)] ?? null;
  }

  /** Stops trusting all checkpoints: a forged state can come with a matching digest. */
  giveUp(): void {
    this.#isDisabled = true;
  }

  /** The last checkpoint computed so far whose state has no witness; -1 if there is none. */
  get lastWithoutWitness(): number {
    return this.#lastWithoutWitness;
  }

  /** Precomputes one more state, up to the checkpoint `last`. Returns false if none is left or it cannot be computed. */
  prepare(last: number): boolean {
    const next = (this.#reached?.index ?? -1) + 1;
    if (this.#isDisabled || next > last) return false;
    return this.#computeUpTo(next).state !== null;
  }

  /** The state at a checkpoint, computed from the nearest cached state before it. */
  #stateAt(index: number): State | null {
    const reached = this.#computeUpTo(index);
    if (reached.index === index) return reached.state;
    const cacheIndex = Math.floor(index / CACHE_EVERY);
    let state = this.#cached[cacheIndex] ?? null;
    for (let i = cacheIndex * CACHE_EVERY + 1; i <= index; i++) state = this.#patched(state, i);
    return state;
  }

  /** Computes states in sequence, at least up to `index`. */
  #computeUpTo(index: number): Reached {
    let reached =
      this.#reached ?? this.#store(0, this.#patched(createSimulation(this.#recording.header).save(), 0));
    while (reached.index < index) {
      const next = reached.index + 1;
      reached = this.#store(next, this.#patched(reached.state, next));
    }
    return reached;
  }

  #store(index: number, state: State | null): Reached {
    if (isRecord(state) && !this.#witnessNeed.isMetBy(state)) this.#lastWithoutWitness = index;
    if (index % CACHE_EVERY === 0) this.#cached.push(state);
    return (this.#reached = { index, state });
  }

  /** Applies a checkpoint's delta. One that stores the full state needs no previous state. */
  #patched(before: State | null, index: number): State | null {
    const delta = this.#recording.checkpoints[index]?.delta;
    if (delta === undefined || (before === null && delta.is !== 'value')) return null;
    try {
      return patch(before, delta) as State;
    } catch {
      return null;
    }
  }
}
