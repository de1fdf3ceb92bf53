import { getContext, setContext } from 'svelte';
import { everyFrame } from '#client/src/ui/frames.ts';
import { HOP_MS } from './choreograph.ts';
import { prefersStillness } from '#client/src/ui/stillness.ts';

type MotionStep = () => number | undefined;

/** The step that shows the end of a motion at once. */
export const LAST_FRAME = Infinity;

const CONTEXT = Symbol('motion step');

/** Makes every picture in a component follow a slide's `motionStep`. */
export function provideMotionStep(step: MotionStep): void {
  setContext(CONTEXT, step);
}

/** Keeps every picture in a component at its last frame while `isHeld`. Otherwise it follows its parent's step. */
export function holdLastFrame(isHeld: () => boolean): void {
  const inherited = getContext<MotionStep | undefined>(CONTEXT);
  provideMotionStep(() => (isHeld() ? LAST_FRAME : inherited?.()));
}

/**
 * Plays the one step of a motion that the teacher has chosen, and holds it. Create it while a component initialises.
 *
 * The server only counts the teacher's presses (`motionStep`). Each picture interprets that count, so stages and
 * sequence charts follow the same keys.
 */
export class Stepper {
  readonly #readStep = getContext<MotionStep | undefined>(CONTEXT);
  readonly #step = $derived(this.#readStep?.());
  readonly #stops: () => readonly number[];
  #played = $state.raw<{ step: number; progress: number } | null>(null);
  readonly isActive = $derived(this.#step !== undefined);

  /** `stops`: where the motion begins, and where each step ends. */
  constructor(stops: () => readonly number[]) {
    this.#stops = stops;
    $effect(() => {
      const step = this.#step;
      if (step === undefined || step === LAST_FRAME || prefersStillness()) return;
      const startedAt = performance.now();
      const stop = everyFrame(() => {
        const progress = (performance.now() - startedAt) / HOP_MS;
        this.#played = { step, progress };
        if (progress >= 1) stop();
      });
      return stop;
    });
  }

  /** Null while the motion plays by itself, and infinite after its last step. Steps wrap around at both ends. */
  get position(): number | null {
    if (this.#step === undefined) return null;
    const stops = this.#stops();
    const count = stops.length - 1;
    if (count < 1 || this.#step === LAST_FRAME) return Infinity;
    const index = (((this.#step - 1) % count) + count) % count;
    const [from = 0, to = 0] = stops.slice(index);
    const progress = this.#played?.step === this.#step ? this.#played.progress : 0;
    if (progress < 1 && !prefersStillness()) return from + (to - from) * progress;
    return index === count - 1 ? Infinity : to;
  }
}
