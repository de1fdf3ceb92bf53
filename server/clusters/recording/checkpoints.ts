import { stringifyIncrementally } from '../../../shared/base/incremental.ts';
import type { Simulation, State } from '../../../shared/engine/api.ts';
import { checkpointContent, LATE_SINCE, type Checkpoint } from '../../../shared/recording/codec.ts';
import type { Place } from '../../../shared/recording/read.ts';
import type { Checkpointer, CheckpointSource } from '../../../shared/recording/recording.ts';
import type { Clock } from '../../clock.ts';
import { Slices } from './slices.ts';
import { CpuBudget } from './cpu-budget.ts';

/** A rest after each slice of work, milliseconds: short while the class waits, longer while it goes on. */
const WAITED_FOR_MS = 0;
const REST_MS = 10;

/** A checkpoint that is made and not written yet. `place`: where its moment is in the recording. */
export type Made = Omit<Checkpoint, 'delta'> & {
  readonly place: Place;
  readonly state: State;
  /** The delta as text. */
  readonly delta: string;
};

/**
 * Makes the checkpoints of a class without keeping anybody waiting. The class stands still only while its state is
 * copied; the rest is done as it goes on, a slice at a time, so that the line may come some entries later.
 */
export class Checkpoints {
  readonly #checkpointer: Checkpointer;
  readonly #clock: Clock;
  readonly #cpuBudget: CpuBudget;
  readonly #onLeftOut: (error: unknown) => void;
  #lastAt: number;
  /** The last checkpoint was left out: another one waits until it is due, however much a bookmark is wanted. */
  #isLeftOut = false;
  #isMaking = false;
  #costMs = 0;
  #settled = Promise.resolve();
  #made: Made | null = null;

  /** `lastAt`: when the last one was taken, virtual time. `onLeftOut`: told why one was left out. */
  constructor(
    { checkpointer, lastAt }: { readonly checkpointer: Checkpointer; readonly lastAt: number },
    clock: Clock,
    onLeftOut: (error: unknown) => void,
  ) {
    this.#checkpointer = checkpointer;
    this.#lastAt = lastAt;
    this.#clock = clock;
    this.#cpuBudget = new CpuBudget(clock);
    this.#onLeftOut = onLeftOut;
  }

  /** The one that is to be written next: the following one builds on it. Null when there is none. */
  get made(): Made | null {
    return this.#made;
  }

  /** How long the last one took to make, in milliseconds. */
  get costMs(): number {
    return this.#costMs;
  }

  /** Begins one if it is due, or wanted for a bookmark. Resolves when the fold may go on. `place`: where it stands. */
  async pass(simulation: Simulation, place: Place, isWanted: boolean): Promise<void> {
    if (this.#made !== null || this.#isMaking) return;
    const isDue = this.#checkpointer.isDue(simulation, this.#lastAt) && this.#cpuBudget.rested;
    // One that is wanted does not wait for the rest: it is already known to be worth its cost.
    if (isDue || (isWanted && !this.#isLeftOut)) await this.take(simulation, place);
  }

  /** Begins one. Resolves when the fold may go on. */
  async take(simulation: Simulation, place: Place): Promise<void> {
    this.#lastAt = simulation.now;
    const copying = new Slices(this.#checkpointer.copy(simulation), this.#clock);
    let moment: CheckpointSource;
    try {
      moment = await copying.finish(WAITED_FOR_MS);
    } catch (error) {
      // The next one follows from the one before, as this would have.
      return this.#reportSkipped(error);
    }
    this.#settled = this.#make(moment, place, copying.costMs);
    // Readers of an older recording expect the line where its moment is.
    if (simulation.header.version < LATE_SINCE) await this.settled();
  }

  /** Resolves when none is being made. */
  settled(): Promise<void> {
    return this.#settled;
  }

  /** The one that was made is in the recording. */
  written(): void {
    this.#made = null;
    this.#isLeftOut = false;
  }

  /** Goes on without the last one, on which nothing can be built then. */
  leaveOut(error: unknown): void {
    this.#made = null;
    this.#checkpointer.restart();
    this.#reportSkipped(error);
  }

  #reportSkipped(error: unknown): void {
    this.#isLeftOut = true;
    this.#onLeftOut(error);
  }

  /** In a small class the first slice is all, which is done at once: no entry comes between. */
  async #make(moment: CheckpointSource, place: Place, copyMs: number): Promise<void> {
    this.#isMaking = true;
    const making = new Slices(this.#compare(moment, place), this.#clock);
    try {
      this.#made = making.next()?.[0] ?? (await making.finish(REST_MS));
    } catch (error) {
      this.leaveOut(error);
    }
    this.#costMs = copyMs + making.costMs;
    this.#cpuBudget.spent(this.#costMs);
    this.#isMaking = false;
  }

  *#compare(moment: CheckpointSource, place: Place): Generator<void, Made> {
    const { delta, ...checkpoint } = yield* this.#checkpointer.compare(moment);
    return { ...checkpoint, place, state: moment.state, delta: yield* stringifyIncrementally(delta) };
  }
}

/** A checkpoint as the content of a line that comes after entry `seq`. */
export function contentAfter(seq: number, { place: _, state: _state, delta, ...checkpoint }: Made): string {
  const late = seq - checkpoint.seq;
  return checkpointContent({ ...checkpoint, ...(late > 0 && { late }) }, delta);
}
