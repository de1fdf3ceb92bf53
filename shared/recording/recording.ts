import type { Delta } from '../base/delta.ts';
import type { Json } from '../base/json.ts';
import { atOnce, cloneIncrementally } from '../base/incremental.ts';
import { provenDifference } from '../base/proven-difference.ts';
import type { Checkpoint, Line } from './codec.ts';
import type { Entry } from '../engine/command.ts';
import type { Simulation, State } from '../engine/api.ts';
import { engineOf, createSimulation } from '../engine/engines.ts';
import type { Header } from '../engine/header.ts';

/** A whole run: how it was set up, what people did, and checkpoints to find one's way quickly. */
export type Recording = {
  readonly header: Header;
  readonly entries: Entry[];
  readonly checkpoints: Checkpoint[];
};

/** How far checkpoints lie apart at least, virtual milliseconds. In a lesson a seek folds no more than this. */
export const CHECKPOINT_EVERY = 10_000;

/**
 * A checkpoint looks at all that the run has grown to, which is mostly what each node knows of each operation. So many of
 * these it may look at whenever it is due, and so many more for each event folded since the last one: then checkpoints
 * take a small part of a run's time, however long it is. They lie further apart there.
 */
const KNOWN_ALWAYS = 20_000;
const KNOWN_PER_EVENT = 4;

/** The end of a recording: the last virtual time that anybody may have seen. */
export function endOf(recording: Recording): number {
  let end = Math.max(recording.entries.at(-1)?.at ?? 0, recording.checkpoints.at(-1)?.at ?? 0);
  for (let i = recording.entries.length - 1; i >= 0; i--) {
    const command = recording.entries[i]?.command;
    if (command?.kind === 'end') break;
    if (command?.kind === 'horizon') {
      end = Math.max(end, command.until);
      break;
    }
  }
  return end;
}

/** A header as the first line of a recording. */
export function headerLine(header: Header): Line {
  return { line: 'header', ...header };
}

export function entryLine(entry: Entry): Line {
  return { line: 'entry', ...entry };
}

export function checkpointLine(checkpoint: Checkpoint): Line {
  return { line: 'checkpoint', ...checkpoint };
}

/** The last entry before a checkpoint's line, which may be a later one than that before its moment. */
export function writtenAfter({ seq, late = 0 }: Checkpoint): number {
  return seq + late;
}

/** A fold as it was at a moment, for a checkpoint that takes its time. */
export type CheckpointSource = Pick<Checkpoint, 'seq' | 'at'> & {
  readonly header: Header;
  readonly state: State;
};

/**
 * Makes the checkpoints of one fold, each as its difference from the one before. The first is the
 * difference from the world at its start, which the header alone determines.
 */
export class Checkpointer {
  /** The state that the last checkpoint keeps, which nobody changes; null where none can be built on. */
  #last: State | 'start' | null;
  /** Events of the run up to the last attempt; 0 where another process made it. */
  #events = 0;

  /** `last`: the state that the recording's last checkpoint keeps; null for a recording without any. */
  constructor(last: State | null) {
    this.#last = last ?? 'start';
  }

  /** Whether the fold has gone on far enough for another one. `lastAt`: when the last one was tried, virtual time. */
  isDue({ now, world }: Simulation, lastAt: number): boolean {
    if (now - lastAt < CHECKPOINT_EVERY) return false;
    const known = world.operations.length * world.nodes.length;
    return known <= KNOWN_ALWAYS + KNOWN_PER_EVENT * (world.counts.events - this.#events);
  }

  /** The checkpoint of this moment. Throws as `compare` does. */
  take(simulation: Simulation): Checkpoint {
    return atOnce(this.compare(atOnce(this.copy(simulation))));
  }

  /** The fold as it is, in short pieces. It must not go on until then. */
  *copy(simulation: Simulation): Generator<void, CheckpointSource> {
    const { header, seq, now: at } = simulation;
    this.#events = simulation.world.counts.events;
    return { header, seq, at, state: yield* cloneIncrementally(simulation.state) };
  }

  /**
   * The checkpoint of a moment, in short pieces; the fold may go on meanwhile. Throws when it cannot be made, or would
   * lead to another state. It is to be left out then: the next one keeps its whole state, and follows from none.
   */
  *compare({ header, seq, at, state }: CheckpointSource): Generator<void, Checkpoint> {
    const before = this.#last === 'start' ? createSimulation(header).save() : this.#last;
    this.#last = null;
    const delta: Delta =
      before === null ? { is: 'value', value: state as Json } : yield* provenDifference(before, state);
    const engine = engineOf(header);
    const digest = engine.digestInPieces ? yield* engine.digestInPieces(state) : engine.digest(state);
    this.#last = state;
    return { seq, at, digest, delta };
  }

  /** Lets the next checkpoint keep its whole state: what the recording has of the last one cannot be used. */
  restart(): void {
    this.#last = null;
  }
}
