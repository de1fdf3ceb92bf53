import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type axeCore from 'axe-core';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Only axe's own list of rules has their impact. */
declare const axe: typeof axeCore & { _audit: { rules: { id: string; impact: string }[] } };

const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Expects that axe-core finds nothing serious or critical on the page as it stands. */
export async function expectAccessible(page: Page): Promise<void> {
  for (const frame of page.frames()) {
    if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(`${AXE_SOURCE}; undefined`);
  }
  expect(await page.evaluate(findSeriousViolations), page.url()).toEqual([]);
}

/** Runs in the page. */
async function findSeriousViolations(): Promise<string[]> {
  // Text that fades in would be measured half way, and a live page starts new animations while axe runs.
  // The pages' content security policy does not apply to a constructed sheet.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    '*, ::before, ::after { animation-duration: 0s !important; transition: none !important }',
  );
  document.adoptedStyleSheets.push(sheet);
  try {
    const lesser = axe._audit.rules.filter(({ impact }) => impact === 'minor' || impact === 'moderate');
    const rules = Object.fromEntries(lesser.map(({ id }) => [id, { enabled: false }]));
    // Describing the elements that pass would take longer than checking them.
    // Given the document, axe finds no root if that is an object of a frame's window, as `frameElement` can make it.
    const { violations } = await axe.run('html', { rules, resultTypes: ['violations'] });
    return violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(' | ')}`,
    );
  } finally {
    document.adoptedStyleSheets.pop();
  }
}
