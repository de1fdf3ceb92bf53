import type { Entry } from '../engine/command.ts';
import type { Simulation, State } from '../engine/api.ts';
import { createSimulation } from '../engine/engines.ts';
import type { Checkpoint } from './codec.ts';
import { StateCache, type CachedState } from './state-cache.ts';
import { endOf, type Recording } from './recording.ts';

/** What one seek folds at most: an hour of 30 nodes without any checkpoint, some ten seconds of work. */
const SEEK_EVENTS_MAX = 5_000_000;
/** Virtual milliseconds folded between two looks at that. */
const SLICE = 1000;

/** A recording that says one thing and folds to another, from this virtual time on. */
export type Disagreement = { readonly at: number; readonly seq: number; readonly message: string };

/** A recording that cannot be folded on from here: an entry is refused, or the kernel stopped. */
export class ReplayError extends Error {
  override readonly name = 'ReplayError';
  readonly at: number;
  /** The entry that could not be applied, or the last one that was. */
  readonly seq: number;

  constructor(at: number, seq: number, message: string, cause?: unknown) {
    super(message, { cause });
    this.at = at;
    this.seq = seq;
  }
}

/**
 * A recording that can be looked at anywhere. Going forward folds; going back, or far ahead, starts from
 * the nearest checkpoint. The recording may still grow: a live view is a replay whose end is not written.
 *
 * A recording may come from anybody. Its entries decide; what its checkpoints keep is a short cut, and one that leads
 * astray is passed over. Throws ReplayError where the entries themselves do not fit.
 */
export class Replay {
  readonly recording: Recording;
  readonly states: StateCache;
  readonly #start: State | null;
  #simulation: Simulation;
  /** Checkpoints passed so far by going forward. */
  #passed = 0;
  #disagreement: Disagreement | null = null;

  /** `start`: a later state to begin from instead of the recording's beginning, as a late watcher is given. */
  constructor(recording: Recording, start: State | null = null) {
    this.recording = recording;
    this.states = new StateCache(recording);
    this.#start = start;
    this.#simulation = createSimulation(recording.header, start);
  }

  /** The state at the place last sought. */
  get simulation(): Simulation {
    return this.#simulation;
  }

  get end(): number {
    return endOf(this.recording);
  }

  /** The first checkpoint whose digest the fold contradicted; null as long as they agree. */
  get disagreement(): Disagreement | null {
    return this.#disagreement;
  }

  /**
   * Brings the fold to a virtual time, or to its start when that is later. Entries at that time have taken effect.
   * Throws ReplayError when more than `eventsMax` events would have to be folded for it.
   */
  seek(at: number, eventsMax = SEEK_EVENTS_MAX): Simulation {
    const { now } = this.#simulation;
    const isBehind = at < now;
    if (isBehind || this.#timeOf(this.states.indexBefore(at)) > now) {
      const cached = this.states.before(at);
      if (isBehind || this.#timeOf(cached?.index ?? -1) > now) {
        if (cached !== null && this.#jump(cached, at, eventsMax)) return this.#simulation;
        this.#restart();
      }
    }
    return this.#play(at, eventsMax);
  }

  /** A fold of its own at a virtual time; the place last sought stays as it is. Throws ReplayError as `seek` does. */
  simulationAt(at: number): Simulation {
    const [simulation, passed] = [this.#simulation, this.#passed];
    this.#restart();
    try {
      return this.seek(at);
    } finally {
      this.#simulation = simulation;
      this.#passed = passed;
    }
  }

  /**
   * Works out what one more checkpoint kept, before anybody seeks there. For idle moments after opening: the
   * first seek far ahead would do it all at once. False when there is nothing left to prepare.
   */
  prepare(): boolean {
    return this.states.prepare();
  }

  /** Plays everything from where the fold stands, comparing every checkpoint on the way. */
  play(at: number): Simulation {
    return this.#play(at, Infinity);
  }

  #play(at: number, eventsMax: number): Simulation {
    try {
      this.#forward(at, eventsMax);
    } catch (error) {
      if (error instanceof ReplayError) throw error;
      const message = error instanceof Error ? error.message : 'unknown';
      throw new ReplayError(
        this.#simulation.now,
        this.#simulation.seq,
        `the run cannot continue: ${message}`,
        error,
      );
    }
    return this.#simulation;
  }

  #restart(): void {
    this.#simulation = createSimulation(this.recording.header, this.#start);
    this.#passed = 0;
  }

  #timeOf(checkpoint: number): number {
    return this.recording.checkpoints[checkpoint]?.at ?? 0;
  }

  /** Goes on from what a checkpoint kept. False when that cannot be used. */
  #jump({ index, state }: CachedState, at: number, eventsMax: number): boolean {
    try {
      this.#simulation = createSimulation(this.recording.header, state);
      this.#passed = index + 1;
      this.#forward(at, eventsMax);
      return true;
    } catch {
      // The entries may be at fault as well: folding from the start will tell.
      this.states.giveUp();
      return false;
    }
  }

  #forward(at: number, eventsMax: number): void {
    const limit = this.#simulation.world.counts.events + eventsMax;
    for (;;) {
      const entry = this.recording.entries[this.#simulation.seq - this.#firstSeq()];
      const checkpoint = this.recording.checkpoints[this.#passed];
      if (checkpoint !== undefined && checkpoint.at <= at && checkpoint.seq <= this.#simulation.seq) {
        this.#passed++;
        // Beyond its last entry a fold can stand later than an old checkpoint; then there is nothing to compare.
        if (checkpoint.seq < this.#simulation.seq || checkpoint.at < this.#simulation.now) continue;
        this.#advance(checkpoint.at, limit);
        this.#compare(checkpoint);
      } else if (entry !== undefined && entry.at <= at) {
        this.#advance(entry.at, limit);
        this.#apply(entry);
      } else break;
    }
    this.#advance(at, limit);
  }

  /** Lets time pass, until the run has had `limit` events: what comes from anybody must not take for ever. */
  #advance(until: number, limit: number): void {
    while (this.#simulation.now < until) {
      this.#simulation.advance(Math.min(until, this.#simulation.now + SLICE));
      if (this.#simulation.world.counts.events <= limit) continue;
      const message = 'too many events since the last checkpoint';
      throw new ReplayError(this.#simulation.now, this.#simulation.seq, message);
    }
  }

  #compare(checkpoint: Checkpoint): void {
    const digest = this.#simulation.digest();
    if (digest === checkpoint.digest) return;
    const message = `the replay's digest is ${digest}, but the recording has ${checkpoint.digest}`;
    this.#disagreement ??= { at: checkpoint.at, seq: checkpoint.seq, message };
  }

  #apply(entry: Entry): void {
    const refusal = this.#simulation.refuse(entry.command);
    if (refusal !== null) throw new ReplayError(entry.at, entry.seq, `the command was rejected: ${refusal}`);
    this.#simulation.apply(entry);
  }

  /** The sequence number before the first entry that the recording holds. */
  #firstSeq(): number {
    return (this.recording.entries[0]?.seq ?? this.#simulation.seq + 1) - 1;
  }
}
