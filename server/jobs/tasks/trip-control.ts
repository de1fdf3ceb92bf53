import { recordingUntil, type RecordedRound, type Step } from '#shared/analysis/control/script.ts';
import { failInvariant } from '#shared/base/assert.ts';
import type { Choice } from '#shared/boards/shop/design.ts';
import { ErrandPlayer, shopStepsOf, stepsOfChoice, type ByChoice } from '#shared/boards/shop/replay.ts';
import type { Trip } from '#shared/boards/shop/trip.ts';
import { GrowingRecording } from '#shared/recording/growing-recording.ts';
import type { ThreadMemory } from './thread-memory.ts';

/*
 * The jobs of a session that replays one trip without its cuts, while the class plays it. They throw if the recording
 * cannot be read.
 */

type RecordedTrip = Omit<RecordedRound, 'from'> & { readonly trip: Trip };

export function playControlAhead(recorded: RecordedTrip, memory: ThreadMemory): void {
  const control = memory.kept instanceof TripControl ? memory.kept : new TripControl();
  memory.kept = control;
  const { cp, ap } = control.partsOf(recorded);
  for (const { player, steps } of [cp, ap]) player.playAhead(steps);
}

export function finishControl(recorded: RecordedTrip, memory: ThreadMemory): ByChoice {
  const control = memory.kept instanceof TripControl ? memory.kept : new TripControl();
  memory.kept = undefined;
  const { cp, ap } = control.partsOf(recorded);
  return { cp: cp.player.finish(cp.steps), ap: ap.player.finish(ap.steps) };
}

/** One store's replay, and all its steps so far. */
type Part = { readonly player: ErrandPlayer; readonly steps: readonly Step[] };

class TripControl {
  readonly #recording = new GrowingRecording();
  readonly #players: Partial<Record<Choice, ErrandPlayer>> = {};

  partsOf({ text, until, trip }: RecordedTrip): Record<Choice, Part> {
    const { header, entries } =
      recordingUntil(this.#recording.read(text), until) ?? failInvariant('a trip’s recording can be read');
    const steps = shopStepsOf(entries, trip);
    const partOf = (choice: Choice): Part => ({
      player: (this.#players[choice] ??= new ErrandPlayer({ header, trip, choice, control: 'no-cuts' })),
      steps: stepsOfChoice(steps, trip, choice, 'chosen'),
    });
    return { cp: partOf('cp'), ap: partOf('ap') };
  }
}
