import { recordingUntil, type RecordedRound } from '#shared/analysis/control/script.ts';
import { journeysIn, type JourneyFinder, type RequestToFollow } from '#shared/analysis/journey/follow.ts';
import type { Journey } from '#shared/analysis/journey/model.ts';
import { RoundObserver, type RoundSoFar } from '#shared/analysis/journey/observe-round.ts';
import { failInvariant } from '#shared/base/assert.ts';
import type { Table } from '#shared/base/table.ts';
import { GrowingRecording } from '#shared/recording/growing-recording.ts';
import type { ThreadMemory } from './thread-memory.ts';

/* The jobs of a session that traces all requests of one round. They throw if the recording cannot be read. */

/** Traces a round that is not revealed yet, as far as it has been played. */
export function traceAhead(round: RecordedRound, memory: ThreadMemory): void {
  traceIn(memory).playAhead(round);
}

/** Traces the rest of a revealed round, and returns some of its journeys. */
export function traceToEnd(
  round: RecordedRound & { readonly requests: readonly RequestToFollow[] },
  memory: ThreadMemory,
): Table<Journey> {
  return traceIn(memory).finish(round)(round.requests);
}

/** More journeys after `traceToEnd`. Null if the thread does not have the trace. */
export function tracedJourneys(
  requests: readonly RequestToFollow[],
  memory: ThreadMemory,
): Table<Journey> | null {
  return traceIn(memory).findJourneys?.(requests) ?? null;
}

function traceIn(memory: ThreadMemory): RoundTrace {
  const trace = memory.kept instanceof RoundTrace ? memory.kept : new RoundTrace();
  memory.kept = trace;
  return trace;
}

class RoundTrace {
  /** Null until the trace is complete. */
  findJourneys: JourneyFinder | null = null;
  readonly #recording = new GrowingRecording();
  #observer: RoundObserver | null = null;

  playAhead(recorded: RecordedRound): void {
    if (this.findJourneys !== null) return;
    const round = this.#read(recorded);
    this.#observerFor(round).playAhead(round);
  }

  finish(recorded: RecordedRound): JourneyFinder {
    if (this.findJourneys !== null) return this.findJourneys;
    const round = this.#read(recorded);
    const observer = this.#observerFor(round);
    observer.finish(round);
    return (this.findJourneys = journeysIn(observer));
  }

  #read({ text, from, until }: RecordedRound): RoundSoFar {
    const recording = recordingUntil(this.#recording.read(text), until);
    return { recording: recording ?? failInvariant('a round’s recording can be read'), from, now: until.now };
  }

  #observerFor(round: RoundSoFar): RoundObserver {
    if (this.#observer?.canContinue(round) !== true) this.#observer = new RoundObserver(round);
    return this.#observer;
  }
}
