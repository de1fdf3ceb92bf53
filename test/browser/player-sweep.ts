import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** A projector, an old projector, a laptop's window and a phone. */
const SIZES = [
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
  { width: 1440, height: 760 },
  { width: 390, height: 664 },
] as const;

/** Text that a reader scrolls to is not clipped, so a page that scrolls is inspected at this height. */
const UNROLLED_HEIGHT = 2400;

/** Boxes are measured in the browser's next frame, and their text is fitted in the animation frame after that. */
const DRAWN = `new Promise((resolve) => {
  const observer = new ResizeObserver(() => (observer.disconnect(), requestAnimationFrame(resolve)));
  observer.observe(document.body);
})`;

/** The bar and the row of chapters shorten long names on purpose. */
const FIND_FAULTS = `(() => {
  const names = document.querySelectorAll('[data-layout] > header > :not(.buttons), footer nav');
  for (const { style } of names) style.opacity = '0';
  const { clipped, overlapping } = inspectSlide();
  const brokenWords = findBrokenWords();
  for (const { style } of names) style.opacity = '';
  return { clipped, overlapping, brokenWords, hasFocus: document.activeElement !== document.body };
})()`;

const SOUND = { clipped: [], overlapping: [], brokenWords: [], hasFocus: true };

/** Gives a page the storyboard's checks. Call it before the page loads. */
export async function addStoryboardChecks(page: Page): Promise<void> {
  await page.addInitScript({
    path: path.join(import.meta.dirname, '../../scripts/support/storyboard/inspect-slide.js'),
  });
}

/**
 * Shows the player's screen at every size. It fails on text that is clipped, overlaps other text or breaks inside a word,
 * and if nothing has the focus.
 */
export async function expectSoundPlayer(page: Page, state: string): Promise<void> {
  const isStepPage =
    (await page.locator('main[data-at], main[data-step=slow-motion], .hasResult').count()) === 0;
  // The first size is the one that the page already has, which saves a resize.
  const sizes = page.viewportSize().width === SIZES[0].width ? SIZES : SIZES.toReversed();
  for (const { width, height } of sizes) {
    const scrolls = isStepPage && width < height;
    await page.setViewportSize({ width, height: scrolls ? UNROLLED_HEIGHT : height });
    // A picture that measures its own text needs further frames.
    await expect
      .poll(() => page.evaluate(`${DRAWN}.then(() => ${FIND_FAULTS})`), {
        message: `${state} at ${width}×${height}`,
      })
      .toEqual(SOUND);
  }
}

/** The size of the smallest text on the page, in CSS pixels. */
export function smallestText(page: Page): Promise<number> {
  return page.evaluate('Math.min(...inspectSlide().texts.map(({ size }) => size))');
}
