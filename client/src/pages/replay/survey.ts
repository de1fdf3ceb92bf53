import type { Recording } from '../../../../shared/recording/recording.ts';
import { Replay, type Disagreement } from '../../../../shared/recording/replay.ts';
import { momentOfMark, type KeyMoment } from '../../moments/key-moments.ts';
import { TurningPoints } from '../../moments/turning-points.ts';

const SLICE = 50;
/** A run of a bad hour has thousands of conflicts; a scrubber shows them long before. */
const FOUND_MAX = 2000;

/**
 * Replays a whole recording incrementally in the background. It verifies every digest, and collects what only a replay
 * reveals, such as conflicts.
 */
export class Survey {
  readonly #replay: Replay;
  readonly #end: number;
  readonly #turns = new TurningPoints();
  #found: KeyMoment[] = [];
  #count = 0;

  constructor(recording: Recording) {
    this.#replay = new Replay(recording);
    this.#end = this.#replay.end;
    this.#replay.simulation.world.observe = (event) => {
      if (event.kind !== 'mark' || this.#count >= FOUND_MAX) return;
      const moment = momentOfMark(event.at, event.node, event.mark);
      if (moment === null) return;
      this.#count++;
      this.#found.push(moment);
    };
  }

  /** 0 to 1. */
  get progress(): number {
    return this.#end === 0 ? 1 : this.#replay.simulation.now / this.#end;
  }

  get disagreement(): Disagreement | null {
    return this.#replay.disagreement;
  }

  /** Goes on until tired or done, and returns what was found meanwhile. */
  work(isOutOfTime: () => boolean): KeyMoment[] {
    do {
      this.#replay.play(Math.min(this.#end, this.#replay.simulation.now + SLICE));
      this.#found.push(...this.#turns.observe(this.#replay.simulation));
    } while (this.#replay.simulation.now < this.#end && !isOutOfTime());
    const found = this.#found;
    this.#found = [];
    return found;
  }
}
