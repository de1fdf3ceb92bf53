import type { Simulation } from '#shared/engine/api.ts';
import { markOf, witnessAt, type WitnessMark, type WitnessState } from '#shared/engine/witness/log.ts';
import { witnessIn } from '#shared/engine/witness/with-witness.ts';
import { witnessOf, type WitnessedState } from '#shared/engine/witness/witnessed-simulation.ts';
import type { Recording } from './recording.ts';
import type { CachedState } from './state-cache.ts';
import { WitnessNeed } from './witness-need.ts';

/** Virtual milliseconds that one call of `prepare` replays. */
const SLICE = 250;

type Player = { readonly simulation: Simulation; seek(at: number, eventsMax: number): Simulation };

/**
 * Finds what a witness would have seen at each checkpoint, by replaying the recording once from its start. An old
 * checkpoint lacks the witness or some of its parts, and any other's may be malformed.
 */
export class WitnessRecovery {
  readonly #recording: Recording;
  readonly #need: WitnessNeed;
  readonly #createPlayer: (recording: Recording) => Player;
  /** The entries up to the next checkpoint. Later ones can have the same time, and must not be applied yet. */
  readonly #reached: Recording;
  readonly #marks: WitnessMark[] = [];
  #player: Player | null = null;

  constructor(recording: Recording, createPlayer: (recording: Recording) => Player) {
    this.#recording = recording;
    this.#need = new WitnessNeed(recording);
    this.#createPlayer = createPlayer;
    this.#reached = { header: recording.header, entries: [], checkpoints: [] };
  }

  /** A checkpoint's state, with a witness if it needs one. Null if that cannot be recovered. */
  complete(checkpoint: CachedState, eventsMax: number): CachedState | null {
    const stored = checkpoint.state;
    if (!this.#need.existsAt(stored.seq)) return checkpoint;
    // A recording that lacks its first entries cannot tell which parts are needed, and cannot rebuild them either.
    const hasAllParts = this.#need.isMetBy(stored) || !this.#hasBeginning;
    if (hasAllParts && witnessIn(this.#recording.header, stored) !== null) return checkpoint;
    const witness = this.at(checkpoint.index, eventsMax);
    if (witness === null) return null;
    const state: WitnessedState = { ...checkpoint.state, witness };
    return { index: checkpoint.index, state };
  }

  /** `eventsMax` limits the events between two checkpoints, as it does in a seek that can start from any of them. */
  at(index: number, eventsMax: number): WitnessState | null {
    while (this.#marks.length <= index) if (!this.#advance(Infinity, eventsMax)) return null;
    const mark = this.#marks[index];
    const witness = this.#player === null ? null : witnessOf(this.#player.simulation);
    if (mark === undefined || witness === null) return null;
    return witnessAt(mark, witness.state);
  }

  /** Replays a little further towards a checkpoint. Returns false if it is reached, or cannot be. */
  prepare(index: number, eventsMax: number): boolean {
    return this.#marks.length <= index && this.#advance(SLICE, eventsMax);
  }

  get #hasBeginning(): boolean {
    return (this.#recording.entries[0]?.seq ?? 1) === 1;
  }

  #advance(duration: number, eventsMax: number): boolean {
    const { entries, checkpoints } = this.#recording;
    const checkpoint = checkpoints[this.#marks.length];
    if (checkpoint === undefined || !this.#hasBeginning || !this.#need.existsAt(Infinity)) return false;
    for (const entry of entries.slice(this.#reached.entries.length, checkpoint.seq))
      this.#reached.entries.push(entry);
    this.#player ??= this.#createPlayer(this.#reached);
    try {
      this.#player.seek(Math.min(checkpoint.at, this.#player.simulation.now + duration), eventsMax);
    } catch {
      // The caller then replays from the start, which reports the damage if it lies before its own target.
      return false;
    }
    const { simulation } = this.#player;
    const witness = witnessOf(simulation);
    if (witness === null) return false;
    if (simulation.now >= checkpoint.at) this.#marks.push(markOf(witness.state));
    return true;
  }
}
