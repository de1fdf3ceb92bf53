import { getContext, setContext, untrack } from 'svelte';
import { MediaQuery, SvelteSet } from 'svelte/reactivity';
import type { Scene } from '#shared/scene/model.ts';

/** A pinned picture leaves at least this much room for text, which is 200 px unless the text is enlarged. In rem. */
const TEXT_ROOM_MIN = 12.5;
/** With less room under it, a picture would push the step's heading out of view. In rem. */
const HEADING_ROOM_MIN = 5;
/** The height of the buttons under a step. A turn takes more, but only for a while. In rem. */
const BUTTONS = 4;

const KEY = Symbol('picture place');

/** Where a step's picture stands, and whether it stays there while the text scrolls. The queries match `Step.svelte`. */
export class PicturePlace {
  /** The scenes in the picture, which its key explains. */
  readonly scenes = new SvelteSet<Scene>();
  readonly #isBesideText = new MediaQuery('(orientation: landscape) and (min-width: 34rem)');
  readonly #isPhone = new MediaQuery(
    '(max-width: 32rem), (orientation: landscape) and (max-height: 25.99rem)',
  );
  #leavesRoom = $state(false);
  #isAboveHeading = $state(false);
  /** Beside the text, the picture is taller than its column. */
  scrolls = $state(false);
  /** A scene is on its way. Its place is kept, so that the heading does not move under it when it arrives. */
  isSceneLoading = false;
  /** In pixels. */
  height = $state(0);

  get prefersCompact(): boolean {
    return this.#isPhone.current;
  }

  /** The picture stays at the top while the text scrolls under it. */
  get isPinned(): boolean {
    return this.#leavesRoom && !this.#isBesideText.current;
  }

  /**
   * A scene that can be pinned stands above the heading, so that its nodes keep their places from step to step. So that the
   * step does not jump, a scene that grows too tall to be pinned stays there while the heading is in view.
   */
  get isFirst(): boolean {
    return this.#isAboveHeading && this.prefersCompact && !this.#isBesideText.current;
  }

  /** The text has only a small box, under the picture or beside it, so its beginning soon scrolls away. */
  get confinesText(): boolean {
    return this.isFirst || (this.prefersCompact && this.#isBesideText.current);
  }

  /** Counts these scenes as part of the picture. Call it while the component that draws them initialises. */
  include(scenes: () => readonly Scene[]): void {
    $effect(() => {
      const shown = scenes();
      for (const scene of shown) untrack(() => this.scenes.add(scene));
      return () => shown.forEach((scene) => this.scenes.delete(scene));
    });
  }

  /** An attachment for the picture, which is inside the step that scrolls. */
  readonly measure = (picture: HTMLElement): (() => void) => {
    const step = picture.closest('[data-scrolls]') ?? picture;
    const place = (): void => {
      const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
      const roomIn = (height: number): number => (height - picture.offsetHeight) / rem;
      this.height = picture.offsetHeight;
      this.#leavesRoom = roomIn(step.clientHeight) >= TEXT_ROOM_MIN;
      const usualRoom = roomIn(step.parentElement?.clientHeight ?? 0) - BUTTONS;
      const needed = this.#isAboveHeading ? HEADING_ROOM_MIN : TEXT_ROOM_MIN;
      this.#isAboveHeading = (this.scenes.size === 1 || this.isSceneLoading) && usualRoom >= needed;
      this.scrolls =
        this.#isBesideText.current && picture.offsetHeight > (picture.parentElement?.clientHeight ?? 0);
    };
    // Placing the picture resizes the step's other parts, which is an error inside a ResizeObserver. So it waits for the
    // next frame, and the first is requested now, before the step is painted.
    let frame = requestAnimationFrame(place);
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(place);
    });
    observer.observe(picture);
    observer.observe(step);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      this.#leavesRoom = false;
    };
  };
}

export function providePicturePlace(): PicturePlace {
  return setContext(KEY, new PicturePlace());
}

export function getPicturePlace(): PicturePlace {
  return getContext(KEY);
}
