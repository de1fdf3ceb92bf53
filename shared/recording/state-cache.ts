import { patch } from '../base/delta.ts';
import type { Checkpoint } from './codec.ts';
import type { State } from '../engine/api.ts';
import { engineOf, createSimulation } from '../engine/engines.ts';
import type { Recording } from './recording.ts';

/** Every so many checkpoints' states are kept; those between are worked out again when they are needed. */
const KEEP_EVERY = 6;

/** A checkpoint by its place among the others, and the state it keeps. */
export type CachedState = { readonly index: number; readonly state: State };

/** A state that was worked out in order; null where that cannot be done. */
type Reached = { readonly index: number; readonly state: State | null };

/**
 * The states that a recording's checkpoints keep, each worked out from the one before. They are a short cut and never
 * an authority: a state without the digest that its checkpoint names is passed over. The recording may still grow.
 */
export class StateCache {
  readonly #recording: Recording;
  /** The state at every so many checkpoints, from the start on, as far as they were needed. */
  readonly #cached: (State | null)[] = [];
  #reached: Reached | null = null;
  /** Whether the state at a checkpoint has its digest, where that was asked. */
  readonly #sound = new Map<number, boolean>();
  #isGivenUp = false;

  constructor(recording: Recording) {
    this.#recording = recording;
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

  /** A state to begin from at or before a time, as late as one is found that can be trusted; null for none. */
  before(at: number): CachedState | null {
    let sound = -1;
    let unsound = this.indexBefore(at) + 1;
    // A wrong state spoils those that are worked out from it: the last sound one is found by halves.
    for (let probe = unsound - 1; probe > sound; probe = (sound + unsound) >> 1) {
      if (this.isSound(probe)) sound = probe;
      else unsound = probe;
    }
    const state = this.soundAt(sound);
    return state === null ? null : { index: sound, state };
  }

  /** The state at a checkpoint; null when there is no such checkpoint, or it keeps a wrong one. */
  soundAt(index: number): State | null {
    return index >= 0 && this.isSound(index) ? this.#stateAt(index) : null;
  }

  /** Whether the state at a checkpoint can be worked out, and has the digest that the checkpoint names. */
  isSound(index: number): boolean {
    if (this.#isGivenUp) return false;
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

  /** The first checkpoint that was found to keep another state than it says; null when none was. */
  get firstUnsound(): Checkpoint | null {
    const found = [...this.#sound].filter(([, isSound]) => !isSound).map(([index]) => index);
    return this.#recording.checkpoints[Math.min(...found)] ?? null;
  }

  /** Trusts none of them from now on: a forged state may have the digest of its own. */
  giveUp(): void {
    this.#isGivenUp = true;
  }

  /** Works out one more state, before anybody asks for it. False when there is none left. */
  prepare(): boolean {
    const next = (this.#reached?.index ?? -1) + 1;
    if (this.#isGivenUp || next >= this.#recording.checkpoints.length) return false;
    return this.#reach(next).state !== null;
  }

  /** The state at a checkpoint, worked out from the nearest one before it that is kept. */
  #stateAt(index: number): State | null {
    const reached = this.#reach(index);
    if (reached.index === index) return reached.state;
    const place = Math.floor(index / KEEP_EVERY);
    let state = this.#cached[place] ?? null;
    for (let i = place * KEEP_EVERY + 1; i <= index; i++) state = this.#patched(state, i);
    return state;
  }

  /** Works out states in order up to a checkpoint at least. */
  #reach(index: number): Reached {
    let reached =
      this.#reached ?? this.#keep(0, this.#patched(createSimulation(this.#recording.header).save(), 0));
    while (reached.index < index) {
      const next = reached.index + 1;
      reached = this.#keep(next, this.#patched(reached.state, next));
    }
    return reached;
  }

  #keep(index: number, state: State | null): Reached {
    if (index % KEEP_EVERY === 0) this.#cached.push(state);
    return (this.#reached = { index, state });
  }

  /** The state after a checkpoint's change. One that keeps the whole state needs none before it. */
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
