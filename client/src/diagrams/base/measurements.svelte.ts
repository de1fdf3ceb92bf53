import { untrack } from 'svelte';
import type { Size } from './geometry.ts';

/** Where nothing has a size yet, the stage is laid out for a wall. */
const DEFAULT_BOX: Size = { width: 50, height: 20 };
/** Rounding to pixels changes a size by less than this. In em. */
const TOLERANCE = 0.08;

/** The sizes of a stage and of the text on it. Create it while a component initialises. */
export class Measurements {
  /** In em of the surrounding text. */
  box: Size = $state.raw(DEFAULT_BOX);
  /** The size of the surrounding text, in pixels. */
  fontSize = $state(0);
  /** In pixels. Infinite until something has been measured. */
  screenWidth = $state(Infinity);
  /** By `data-measure`, in em of the stage, so they hold however far it shrinks. */
  sizes: ReadonlyMap<string, Size> = $state.raw(new Map());
  /** The first measured layout has been drawn, so later moves may glide. */
  isReady = $state(false);

  /** `content` is read to measure again whenever it changes. */
  constructor(field: () => HTMLElement | undefined, content: () => unknown) {
    $effect(() => {
      const element = field();
      content();
      if (element !== undefined) untrack(() => this.#measure(element));
    });
    $effect(() => {
      const element = field();
      if (element?.parentElement == null || !('fonts' in document)) return;
      const measure = (): void => this.#measure(element);
      const observer = new ResizeObserver(measure);
      observer.observe(element.parentElement);
      document.fonts.addEventListener('loadingdone', measure);
      const frame = requestAnimationFrame(() => (this.isReady = element.clientWidth > 0));
      return () => {
        observer.disconnect();
        cancelAnimationFrame(frame);
        document.fonts.removeEventListener('loadingdone', measure);
      };
    });
  }

  #measure(field: HTMLElement): void {
    const surroundings = field.parentElement?.parentElement ?? field;
    const [own = 0, outer = 0] = [field, surroundings].map((one) =>
      parseFloat(getComputedStyle(one).fontSize),
    );
    if (!(field.clientWidth > 0 && field.clientHeight > 0 && own > 0 && outer > 0)) return;
    // What stands below the field shrinks with the text. Counting it at full size keeps the two from chasing each other.
    const below = ((field.parentElement?.clientHeight ?? 0) - field.clientHeight) / own;
    const box = {
      width: field.clientWidth / outer,
      height: Math.max(1, field.clientHeight / outer + below * (own / outer - 1)),
    };
    this.fontSize = outer;
    // A saved image is laid out in a frame of its own.
    this.screenWidth = (field.ownerDocument.defaultView ?? window).innerWidth;
    if (!isAlike(box, this.box)) this.box = box;
    const sizes = new Map(
      [...field.querySelectorAll<HTMLElement>('[data-measure]')].map((element) => {
        const key = element.dataset['measure'] ?? '';
        return [key, { width: element.offsetWidth / own, height: element.offsetHeight / own }];
      }),
    );
    const isSame =
      sizes.size === this.sizes.size && [...sizes].every(([key, size]) => isAlike(size, this.sizes.get(key)));
    if (!isSame) this.sizes = sizes;
  }
}

function isAlike(one: Size, other: Size | undefined): boolean {
  return (
    other !== undefined &&
    Math.abs(one.width - other.width) < TOLERANCE &&
    Math.abs(one.height - other.height) < TOLERANCE
  );
}
