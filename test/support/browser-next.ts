import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

export function nextButton(consolePage: Page): Locator {
  return consolePage.getByRole('group', { name: 'Lesson controls' }).getByRole('button').last();
}

/**
 * Presses Page Down, as a clicker does, unless Next is disabled or its label matches one of `stopAt`. Returns the label,
 * or '' if Next is disabled. The page reads and presses in one task: a slide that arrived in between would be skipped.
 */
export function pressNextUnless(consolePage: Page, stopAt: readonly RegExp[]): Promise<string> {
  return nextButton(consolePage).evaluateAll(([next]: HTMLElement[], patterns) => {
    if (next?.getAttribute('aria-disabled') !== 'false') return '';
    const label = next.innerText;
    if (!patterns.some((pattern) => pattern.test(label))) {
      const press = new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true });
      (document.activeElement ?? document.body).dispatchEvent(press);
    }
    return label;
  }, stopAt);
}

/** Presses Next, which has bots play the cards, until it has the label. */
export async function pressNextUntil(consolePage: Page, label: RegExp): Promise<void> {
  await expect.poll(() => pressNextUnless(consolePage, [label]), { interval: 100 }).toMatch(label);
}
