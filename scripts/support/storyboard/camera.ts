import type { Browser } from 'playwright-core';
import type { Slide } from '#shared/teaching/slide.ts';
import type { Inspection } from './report.ts';
import { capture, drawSheet, NO_TRANSITIONS, openTab, TIMEOUT_MS, type Frame, type Tab } from './tabs.ts';

const WALL = { width: 1280, height: 720, sheetColumns: 2, sheetScale: 0.5 };
const PHONE = { width: 390, height: 664, sheetColumns: 3, sheetScale: 0.85 };
/** More frames on one sheet would be too small to read. */
export const FRAMES_PER_SHEET = 6;
/** A motion up to this long gets a filmstrip of four frames. */
const SHORT_MOTION_MS = 2500;
/** Arrows are counted this often during a motion, which is less than a hop takes. */
const COUNT_EVERY_MS = 200;

// Code for the page is text, because this file has no DOM types.

/** Text is fitted to its box in the frame after the font has loaded. */
const DRAWN = `document.fonts.ready.then(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))`;
/** The page's animation time stands still at `filmTime`. Its timers keep running, so that it stays connected. */
const STOP_TIME = `{
  window.filmTime = 0;
  performance.now = () => filmTime;
  const request = requestAnimationFrame;
  window.requestAnimationFrame = (draw) => request(() => draw(filmTime));
}`;
const MOTION_MS = `Math.max(0, ...[...document.querySelectorAll('[data-stage][data-moving="true"]')].map((stage) => Number(stage.dataset.motionMs)))`;
const NO_CAPTIONS = '[data-caption], [data-slide-header] bdi + bdi { filter: opacity(0) }';

export type CameraOptions = {
  readonly isDark: boolean;
  readonly isPhone: boolean;
  /** Without it the wall has reduced motion, and shows each slide's last frame at once. */
  readonly hasMotion: boolean;
  readonly blanksCaptions: boolean;
};

/** Shows the real wall, and takes pictures of it. */
export class Camera {
  readonly #browser: Browser;
  readonly #wall: Tab;
  readonly #options: CameraOptions;
  #sheet: Tab | undefined;
  /** The most arrows at full strength so far in the slide's motion. */
  #peakArrows = 0;

  static async open(browser: Browser, options: CameraOptions): Promise<Camera> {
    const { width, height } = options.isPhone ? PHONE : WALL;
    const reducedMotion = options.hasMotion ? 'no-preference' : 'reduce';
    const wall = await openTab(browser, { viewport: { width, height }, reducedMotion }, options.isDark);
    if (options.hasMotion) await wall.page.addInitScript(STOP_TIME);
    return new Camera(browser, wall, options);
  }

  private constructor(browser: Browser, wall: Tab, options: CameraOptions) {
    this.#browser = browser;
    this.#wall = wall;
    this.#options = options;
  }

  async openWall(url: string): Promise<void> {
    const { page } = this.#wall;
    await page.goto(url);
    const css = NO_TRANSITIONS + (this.#options.blanksCaptions ? NO_CAPTIONS : '');
    // A constructed style sheet, because the page's content security policy may forbid a style element.
    await page.evaluate(
      `{ const sheet = new CSSStyleSheet(); sheet.replaceSync(${JSON.stringify(css)}); document.adoptedStyleSheets.push(sheet); }`,
    );
    await page.waitForSelector('[data-slide]');
  }

  /** Waits until the wall has caught up with this slide. Its motion has then not begun. */
  async catchUp({ index, content }: Slide): Promise<void> {
    const { page } = this.#wall;
    this.#peakArrows = 0;
    // Only the numbers are the same in every language, and their order is not.
    let pattern = '';
    if (content.kind === 'lobby') pattern = String.raw`${content.students} \D`;
    if (content.kind === 'question' && content.question.kind !== 'goal') {
      const { answered, students } = content.question;
      pattern = String.raw`${answered}\D{1,12}${students}|${students}\D{1,12}${answered}`;
    }
    const shown = `document.querySelector('[data-slide="${index}"][data-playing="false"]')`;
    // Not waitForFunction: the page's content security policy forbids its eval.
    await page.evaluate(`new Promise((done, fail) => {
      setTimeout(() => fail(new Error('the wall did not reach slide ${index}')), ${TIMEOUT_MS});
      const look = () => (${shown}?.textContent.match(${JSON.stringify(pattern)}) ? done() : setTimeout(look, 10));
      look();
    }).then(() => ${DRAWN})`);
  }

  /**
   * Steps through the slide's motion to its end, and returns the frames before the last. None if nothing moves.
   * They fit one sheet.
   */
  async film(): Promise<Frame[]> {
    const { page } = this.#wall;
    const duration = await page.evaluate<number>(MOTION_MS);
    if (duration === 0) return [];
    const count = duration <= SHORT_MOTION_MS ? 4 : FRAMES_PER_SHEET;
    const frames: Frame[] = [];
    for (let frame = 1; frame <= count; frame++) {
      for (let left = Math.ceil(duration / count) + 1; left > 0; left -= COUNT_EVERY_MS) {
        const arrows = await page.evaluate<number>(
          `filmTime += ${Math.min(left, COUNT_EVERY_MS)}; ${DRAWN}.then(countArrows)`,
        );
        this.#peakArrows = Math.max(this.#peakArrows, arrows);
      }
      const label = `${((frame * duration) / count / 1000).toFixed(1)} s`;
      if (frame < count) frames.push({ label, png: await this.shoot() });
    }
    return frames;
  }

  async inspect(): Promise<Inspection> {
    const { stage, ...rest } = await this.#wall.page.evaluate<Inspection>('inspectSlide()');
    return { ...rest, stage: stage && { ...stage, arrows: Math.max(stage.arrows, this.#peakArrows) } };
  }

  shoot(): Promise<Buffer> {
    return capture(this.#wall);
  }

  /** At most FRAMES_PER_SHEET labelled frames in one image. */
  async sheet(frames: readonly Frame[]): Promise<Buffer> {
    this.#sheet ??= await openTab(this.#browser);
    return drawSheet(this.#sheet, frames, this.#options.isPhone ? PHONE : WALL);
  }
}
