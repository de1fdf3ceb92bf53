import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { fileFragment } from '#client/src/features/lesson-picker/links.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { PHONE } from '../support/browser.ts';
import { SteppedStage } from '../support/browser-stepped.ts';
import { HomeworkPage } from '../upgrade/homework-page.ts';

const stage = new SteppedStage();

/** The smallest text of the diagram in pixels, and the texts that leave its box or lie on another. */
function inspect(page: Page) {
  return page.locator('.timeline').evaluate((diagram) => {
    const box = diagram.getBoundingClientRect();
    const walker = document.createTreeWalker(diagram, NodeFilter.SHOW_TEXT);
    const texts: { node: Node; rect: DOMRect }[] = [];
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const range = document.createRange();
      range.selectNode(node);
      if (node.textContent.trim() !== '')
        for (const rect of range.getClientRects()) texts.push({ node, rect });
    }
    const overlap = (a: DOMRect, b: DOMRect) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
    const misplaced = texts.filter(
      ({ node, rect }) =>
        rect.left < box.left ||
        rect.right > box.right ||
        rect.bottom > box.bottom ||
        texts.some((other) => other.node !== node && overlap(rect, other.rect)),
    );
    return {
      smallest: Math.min(
        ...texts.map(({ node }) => parseFloat(getComputedStyle(node.parentElement).fontSize)),
      ),
      misplaced: misplaced.map(({ node }) => node.textContent),
    };
  });
}

test.each([
  ['a message chart', '13-press-pay-again', '[data-event=message] >> nth=3'],
  ['a history', '36-could-one-copy', '.history .impossible >> nth=0'],
])('in homework, %s keeps the size of its text on both phones', async (_form, id, mark) => {
  const page = await stage.newPage(PHONE);
  const lesson = BUILT_IN.find((file) => file.id === id);
  await page.goto(`http://127.0.0.1:${stage.server.port}/solo.html?homework${fileFragment(lesson)}`);
  await new HomeworkPage(page).playUntil(() => page.locator(mark).isVisible());
  for (const [width, height, least] of [
    [390, 664, 14],
    [320, 568, 12],
  ]) {
    await page.setViewportSize({ width, height });
    await expect.poll(async () => (await inspect(page)).smallest).toBeGreaterThanOrEqual(least);
    await expect.poll(async () => (await inspect(page)).misplaced).toEqual([]);
  }
});
