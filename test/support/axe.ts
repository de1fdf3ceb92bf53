import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Expects that axe-core finds nothing serious or critical on the page as it stands. */
export async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await withoutMotion(page, () => new AxeBuilder({ page }).analyze());
  const serious = violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(' | ')}`);
  expect(serious, page.url()).toEqual([]);
}

/**
 * Text that fades in or changes colour would be measured half way. A live page starts new animations while axe runs,
 * so finishing the current ones is not enough.
 */
async function withoutMotion<T>(page: Page, measure: () => Promise<T>): Promise<T> {
  await page.evaluate(() => {
    // The pages' content security policy does not apply to a constructed sheet.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(
      '*, ::before, ::after { animation-duration: 0s !important; transition: none !important }',
    );
    document.adoptedStyleSheets.push(sheet);
  });
  try {
    return await measure();
  } finally {
    await page.evaluate(() => void document.adoptedStyleSheets.pop());
  }
}
