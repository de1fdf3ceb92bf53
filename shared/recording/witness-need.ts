import { isRecord } from '#shared/base/delta.ts';
import type { State } from '#shared/engine/api.ts';
import { canLoseValues, needsWitness } from '#shared/engine/witness/stores.ts';
import { hasWitness } from '#shared/engine/witness/with-witness.ts';
import type { Recording } from './recording.ts';

/** Says which of a recording's checkpoints must have a witness. The recording may still grow. */
export class WitnessNeed {
  readonly #recording: Recording;
  /** How many of the first entries are known not to start the watch for losses. */
  #harmless = 0;

  constructor(recording: Recording) {
    this.#recording = recording;
  }

  existsAt(seq: number): boolean {
    return needsWitness(this.#recording.header) || this.#watchesLossesAt(seq);
  }

  /** Whether a state has every part of the witness that it needs, valid or not. */
  isMetBy(state: State & { readonly witness?: unknown }): boolean {
    if (!this.existsAt(state.seq)) return true;
    const hasLosses = isRecord(state.witness) && 'losses' in state.witness;
    return hasWitness(this.#recording.header, state) && hasLosses === this.#watchesLossesAt(state.seq);
  }

  #watchesLossesAt(seq: number): boolean {
    const { header, entries } = this.#recording;
    for (let next = entries[this.#harmless]; next !== undefined; next = entries[++this.#harmless])
      if (canLoseValues(header, next.command)) return next.seq <= seq;
    return false;
  }
}
