import { untrack } from 'svelte';
import type { Story } from '../../../../../shared/scene/story/model.ts';
import { everyFrame } from '../../../ui/frames.ts';
import { choreograph, HOP_MS, STILL, type Schedule } from './choreograph.ts';
import { prefersStillness, Stepper } from './stepper.svelte.ts';

/** The longest that the stage may take to catch up with its story. */
const BUDGET_MS = { slide: 5600, live: 2000 };
/** The eye needs a moment for a new picture before anything moves in it. */
const LEAD_IN_MS = 400;
/** A live story whose end moves back, or on by more than this, is at another place in its run. Virtual milliseconds. */
const SEEK_MIN_MS = 3000;

/** The presentation time of a stage, and the schedule of its story. Create it while a component initialises. */
export class Playhead {
  #clock = $state(performance.now());
  schedule: Schedule = $state.raw(STILL);
  readonly #stepper = new Stepper(() => stopsOf(this.schedule));
  readonly time = $derived(this.#stepper.position ?? this.#clock);
  /** Also while the teacher holds it before its end. */
  readonly isMoving = $derived(this.time < this.schedule.end);
  readonly startedAt = this.#clock;

  constructor(story: () => Story | undefined, isLive: () => boolean) {
    let toldUntil = 0;
    $effect.pre(() => {
      const told = story();
      if (told === undefined || (prefersStillness() && !this.#stepper.isActive)) {
        this.schedule = STILL;
        return;
      }
      const now = performance.now();
      const passed = (told.times.at(-1) ?? 0) - toldUntil;
      toldUntil += passed;
      const isSeek = isLive() && (passed < 0 || passed > SEEK_MIN_MS);
      const previous = isSeek ? STILL : untrack(() => this.schedule);
      this.#clock = now;
      if (!isLive())
        this.schedule = choreograph(
          told,
          Math.max(now, this.startedAt + LEAD_IN_MS),
          BUDGET_MS.slide,
          previous,
        );
      // What happened before a live picture appeared is not played again.
      else
        this.schedule = choreograph(
          told,
          previous === STILL ? now - 2 * BUDGET_MS.live : now,
          BUDGET_MS.live,
          previous,
        );
    });
    const isRunning = $derived(
      this.#clock < this.schedule.end ||
        this.schedule.activity.some(({ start }) => this.#clock < start + HOP_MS),
    );
    $effect(() => (isRunning ? everyFrame(() => (this.#clock = performance.now())) : undefined));
  }
}

/** When the first step begins, and when each beat is reached. */
function stopsOf({ spans, beats }: Schedule): number[] {
  const start = Math.min(...[...spans.values()].map((span) => span.start).filter(Number.isFinite));
  return [...new Set([start, ...beats])].filter(Number.isFinite);
}
