import { untrack } from 'svelte';
import type { Story } from '../../../../../shared/scene/story/model.ts';
import { everyFrame } from '../../../ui/frames.ts';
import { choreograph, HOP_MS, STILL, type Schedule } from './choreograph.ts';

/** The longest that the stage may take to catch up with its story. */
const BUDGET_MS = { slide: 5600, live: 2000 };
/** The eye needs a moment for a new picture before anything moves in it. */
const LEAD_IN_MS = 400;
/** A live story whose end moves back, or on by more than this, is at another place in its run. Virtual milliseconds. */
const SEEK_MIN_MS = 3000;

/** The presentation time of a stage, and the schedule of its story. Create it while a component initialises. */
export class Playhead {
  time = $state(performance.now());
  schedule: Schedule = $state.raw(STILL);
  readonly isMoving = $derived(this.time < this.schedule.end);
  readonly startedAt = this.time;

  constructor(story: () => Story | undefined, isLive: () => boolean) {
    let toldUntil = 0;
    $effect.pre(() => {
      const told = story();
      if (told === undefined || prefersStillness()) {
        this.schedule = STILL;
        return;
      }
      const now = performance.now();
      const passed = (told.times.at(-1) ?? 0) - toldUntil;
      toldUntil += passed;
      const isSeek = isLive() && (passed < 0 || passed > SEEK_MIN_MS);
      const previous = isSeek ? STILL : untrack(() => this.schedule);
      this.time = now;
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
      this.isMoving || this.schedule.activity.some(({ start }) => this.time < start + HOP_MS),
    );
    $effect(() => (isRunning ? everyFrame(() => (this.time = performance.now())) : undefined));
  }
}

/** Where there is no `matchMedia`, there is no screen either. */
function prefersStillness(): boolean {
  return typeof matchMedia !== 'function' || matchMedia('(prefers-reduced-motion: reduce)').matches;
}
