import { clamp } from '../../base/geometry.ts';
import { Measurements } from '../../base/measurements.svelte.ts';
import type { Elements } from '../elements.ts';
import type { Columns } from './columns.ts';
import { layOut, plannedScale, type Layout } from './layout.ts';

type Inputs = { readonly elements: Elements; readonly row: Columns; readonly network: number };

const SCALE_MIN = 0.35;
/** What one step may leave of the text's size. */
const STEP = { least: 0.85, most: 0.97 };
const FILL_MAX = 1.003;

/** A stage's layout, whose text shrinks until everything fits. Create it while a component initialises. */
export class FittedLayout {
  readonly #inputs: () => Inputs;
  readonly #subject: () => unknown;
  readonly #measured: Measurements;
  /** The layout that was on screen at the last measurement. */
  #drawn: Layout | null = $state.raw(null);
  #shrunk: { readonly attempt: object; readonly scale: number } | null = $state.raw(null);
  /** A new object whenever fitting starts afresh. */
  readonly #attempt = $derived.by(() => ({ subject: this.#subject(), box: this.#measured.box }));

  readonly scale: number = $derived.by(() =>
    this.#shrunk?.attempt === this.#attempt
      ? this.#shrunk.scale
      : plannedScale(this.#inputs().row, this.#measured.box),
  );
  readonly current: Layout = $derived.by(() => {
    const { elements, row, network } = this.#inputs();
    const { box, sizes } = this.#measured;
    return layOut(elements, row, network, { box, sizes, scale: this.scale });
  });

  /** While `subject` stays the same, text that had to shrink does not grow again. */
  constructor(field: () => HTMLElement | undefined, inputs: () => Inputs, subject: () => unknown) {
    this.#inputs = inputs;
    this.#subject = subject;
    this.#measured = new Measurements(field, () => (this.#drawn = this.current));
    $effect(() => {
      const { current, scale } = this;
      const isSettled = current === this.#drawn && this.#measured.sizes.size > 0;
      if (!isSettled || current.fill <= FILL_MAX || scale <= SCALE_MIN) return;
      const smaller = scale * clamp(1 / Math.sqrt(current.fill), STEP.least, STEP.most);
      // The surrounding text's size is the least that the last row can read, so it is never skipped.
      this.#shrunk = { attempt: this.#attempt, scale: scale > 1 ? Math.max(1, smaller) : smaller };
    });
  }

  /** The first measured layout has been drawn, so later moves may glide. */
  get isReady(): boolean {
    return this.#measured.isReady;
  }
}
