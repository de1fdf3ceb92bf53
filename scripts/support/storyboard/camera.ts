import { chromium, type Browser, type BrowserContext, type Page } from 'playwright-core';
import type { Slide } from '../../../shared/teaching/slide.ts';

const WALL = { width: 1280, height: 720 };
const SHEET = { columns: 3, pictureWidth: 640, gap: 8 };
const TIMEOUT_MS = 120_000;
/** Text is fitted to its box in the frame after the font has loaded. As text: this file has no DOM types. */
const DRAWN = `document.fonts.ready.then(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))`;

/** One browser that shows the real wall and takes pictures of it. */
export class Camera {
  readonly #browser: Browser;
  readonly #context: BrowserContext;
  readonly #page: Page;

  static async start(executablePath: string, isDark: boolean): Promise<Camera> {
    const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking'];
    const browser = await chromium.launch({ executablePath, args });
    const context = await browser.newContext({ viewport: WALL, reducedMotion: 'reduce' });
    context.setDefaultTimeout(TIMEOUT_MS);
    const page = await context.newPage();
    if (isDark) await page.addInitScript(`localStorage.setItem('quorum-call:theme', 'dark')`);
    page.on('pageerror', (error) => console.error(`The wall reported an error: ${error.message}`));
    return new Camera(browser, context, page);
  }

  private constructor(browser: Browser, context: BrowserContext, page: Page) {
    this.#browser = browser;
    this.#context = context;
    this.#page = page;
  }

  async openWall(url: string): Promise<void> {
    await this.#page.goto(url);
    await this.#page.waitForSelector('[data-slide]');
  }

  /** Waits until the wall has caught up with this slide. */
  async shoot({ index, content }: Slide): Promise<Buffer> {
    let shown = this.#page.locator(`[data-slide="${index}"][data-playing="false"]`);
    if (content.kind === 'lobby') shown = shown.filter({ hasText: `${content.students} student` });
    if (content.kind === 'question' && content.question.kind !== 'goal') {
      shown = shown.filter({ hasText: `${content.question.answered} of ${content.question.students}` });
    }
    await shown.waitFor();
    await this.#page.evaluate(DRAWN);
    return this.#page.screenshot();
  }

  async contactSheet(pictures: readonly Buffer[]): Promise<Buffer> {
    const { columns, pictureWidth, gap } = SHEET;
    const images = pictures.map(
      (png) => `<img width="${pictureWidth}" src="data:image/png;base64,${png.toString('base64')}">`,
    );
    const grid = `display:grid;grid-template-columns:repeat(${columns},auto);gap:${gap}px;width:max-content;margin:${gap}px`;
    const page = await this.#context.newPage();
    await page.setViewportSize({ width: columns * (pictureWidth + gap) + gap, height: 100 });
    await page.setContent(`<!doctype html><body style="${grid};background:gray">${images.join('')}`);
    const sheet = await page.screenshot({ fullPage: true });
    await page.close();
    return sheet;
  }

  async close(): Promise<void> {
    await this.#browser.close();
  }
}
