import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type { BrowserContext, Page } from 'playwright-core';
import { expect } from 'vitest';

/** A projector, an old projector, a laptop's window and a phone. */
const SCREEN_SIZES = [
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
  { width: 1440, height: 760 },
  { width: 390, height: 664 },
] as const;

/** A folder in which every inspected state is saved as a picture. */
const SCREENSHOTS = process.env.SCREENSHOTS;

/** Boxes are measured in one frame, laid out in the next, and their text is fitted in a third. */
const DRAWN = `document.fonts.ready.then(async () => {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
})`;

type Faults = Record<'clipped' | 'overlapping' | 'brokenWords', string[]>;

/** Gives a context's pages the storyboard's checks. Call it before they load. */
export async function addLayoutChecks(context: BrowserContext): Promise<void> {
  // These pages mostly wait for their next frame, so the usual limit would only slow the test down.
  await context.addInitScript(
    `window.requestAnimationFrame = (draw) => setTimeout(() => draw(performance.now()), 16)`,
  );
  await context.addInitScript({
    path: path.join(import.meta.dirname, '../../scripts/support/storyboard/inspect-slide.js'),
  });
}

/**
 * Resizes a page to every screen size, and fails on text that is clipped, overlaps other text or breaks inside a word,
 * and if nothing has the focus. The checks are soft, so that one run lists the faults of every state.
 */
export async function expectSoundLayout(page: Page, state: string): Promise<void> {
  for (const size of SCREEN_SIZES) {
    await page.setViewportSize(size);
    await page.evaluate(DRAWN);
    const name = `${state} ${size.width}x${size.height}`;
    const { clipped, overlapping } = await page.evaluate<Faults>('inspectSlide()');
    const brokenWords = await page.evaluate<string[]>('findBrokenWords()');
    const hasFocus = await page.evaluate(() => document.activeElement !== document.body);
    expect
      .soft({ clipped, overlapping, brokenWords, hasFocus }, name)
      .toEqual({ clipped: [], overlapping: [], brokenWords: [], hasFocus: true });
    if (SCREENSHOTS !== undefined) {
      await mkdir(SCREENSHOTS, { recursive: true });
      await page.screenshot({ path: path.join(SCREENSHOTS, `${name.replaceAll(' ', '_')}.png`) });
    }
  }
}
