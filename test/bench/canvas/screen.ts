import type { Page } from 'playwright-core';
import { mainThreadMeter } from '../support/page.ts';

// As text: this file is compiled without the names of a browser.
const WATCH_DRAWING = `{
  window.drawing = { frames: 0, drawnAt: {} };
  let added = [];
  const { fill } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fill = function (path) {
    fill.call(this, path);
    if (this.canvas.dataset.layer !== 'paint') return;
    // A cell is drawn around its centre, and is 10 units wide in the grid behind it.
    const size = this.canvas.parentElement.querySelector('svg').viewBox.baseVal.width / 10;
    const { e, f } = this.getTransform();
    const [column, row] = [e, f].map((pixels) => Math.floor((pixels * size) / this.canvas.width));
    added.push(this.canvas.closest('[data-copy]').dataset.copy + (row * size + column));
  };
  const reviews = {};
  let drawn = [];
  requestAnimationFrame(function count() {
    drawing.frames++;
    for (const cell of drawn) drawing.drawnAt[cell] ??= Date.now();
    for (const { dataset } of document.querySelectorAll('[data-reviews]')) {
      const count = Number(dataset.reviews);
      for (let i = reviews[dataset.side] ?? 0; i < count; i++) added.push(dataset.side + i);
      reviews[dataset.side] = count;
    }
    [drawn, added] = [added, []];
    requestAnimationFrame(count);
  });
}`;

/** The wall or the console, as a real page. */
export class Screen {
  readonly page: Page;

  private constructor(page: Page) {
    this.page = page;
  }

  static async open(page: Page, url: string): Promise<Screen> {
    await page.goto(url);
    await page.evaluate(WATCH_DRAWING);
    return new Screen(page);
  }

  shows(text: string): Promise<void> {
    return this.page.getByText(text).first().waitFor();
  }

  /** Forgets what has been drawn. Returns a function that gives the page's load since this call. */
  async startMeasuring(): Promise<() => Promise<{ framesPerSecond: number; screenShare: number }>> {
    const mainThreadShare = await mainThreadMeter(this.page);
    await this.page.evaluate('void (drawing = { frames: 0, drawnAt: {}, since: performance.now() })');
    return async () => ({
      framesPerSecond: await this.page.evaluate(
        '1000 * drawing.frames / (performance.now() - drawing.since)',
      ),
      screenShare: await mainThreadShare(),
    });
  }

  /**
   * By side and cell, such as `B17`, or by side and number of a review: the start of the frame after the one that first
   * drew it, by the system clock.
   */
  drawnAt(): Promise<Readonly<Record<string, number>>> {
    return this.page.evaluate('drawing.drawnAt');
  }
}
