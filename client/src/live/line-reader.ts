import type { Line } from '../../../shared/analysis/narrative/model.ts';

/** A line that lasts less than this is transient, as during an election. Virtual milliseconds. */
const SETTLED_MS = 1500;

/** Picks the narrator's lines that a screen reader should speak: each turn once, and not every change of a count. */
export class LineReader {
  #spoken: string | null = null;
  #candidate = { turn: '', since: 0 };

  /** The first call only sets the baseline. `now`: virtual time. */
  read({ phase, text, verdict }: Line, now: number): string | null {
    const turn = phase === 'cut' || phase === 'down' ? text : `${phase} ${verdict?.text ?? ''}`;
    this.#spoken ??= turn;
    if (turn !== this.#candidate.turn) this.#candidate = { turn, since: now };
    if (turn === this.#spoken || now - this.#candidate.since < SETTLED_MS) return null;
    this.#spoken = turn;
    return text;
  }
}
