import type { Page } from 'playwright-core';
import type { SteppedClock } from './storyboard/stepped-clock.ts';

/** `ms`: how long it is shown. */
export type Frame = { readonly screens: readonly Buffer[]; readonly ms: number };

/** The server and the pages take turns at this interval, as often as the server publishes. */
const TICK_MS = 100;
/** A page's clock can only be paused at a time that it has not reached. */
const PAUSE_AHEAD_MS = 2000;

/** Films pages in stop motion: their clocks move only with the server's, however long a screenshot takes. */
export class Camera {
  readonly frames: Frame[] = [];
  readonly #clock: SteppedClock;
  readonly #pages: readonly Page[];

  /** The pages must have been opened for filming. */
  static async start(clock: SteppedClock, pages: readonly Page[]): Promise<Camera> {
    for (const page of pages)
      await page.clock.pauseAt((await page.evaluate<number>('Date.now()')) + PAUSE_AHEAD_MS);
    return new Camera(clock, pages);
  }

  private constructor(clock: SteppedClock, pages: readonly Page[]) {
    this.#clock = clock;
    this.#pages = pages;
  }

  /** Lets time pass without filming. */
  async skip(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += TICK_MS) {
      await this.#clock.pass(TICK_MS);
      await Promise.all(this.#pages.map((page) => page.clock.runFor(TICK_MS)));
    }
  }

  /** Films `ms` of the class, with a frame for every `stepMs`, each of which is shown for `frameMs`. */
  async film(ms: number, { stepMs, frameMs }: { stepMs: number; frameMs: number }): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      await this.skip(stepMs);
      await this.capture(frameMs);
    }
  }

  async capture(ms: number): Promise<void> {
    // CSS transitions follow the real clock, so they are shown as finished.
    const screens = await Promise.all(this.#pages.map((page) => page.screenshot({ animations: 'disabled' })));
    this.frames.push({ screens, ms });
  }
}
