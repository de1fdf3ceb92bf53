import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Browser } from 'playwright-core';
import { expectAccessible } from '../support/axe.ts';
import { launchBrowser } from '../support/chromium.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

/** Text that takes an hour to fade in, and is replaced all the time, as on a page that plays a lesson. */
async function fadingText(colour: string) {
  const page = await (await browser.newContext()).newPage();
  await page.setContent(`<!doctype html><html lang="en"><title>Fading</title>
    <style>
      p { color: ${colour}; animation: appear 3600s }
      @keyframes appear { from { opacity: 0.2 } }
    </style>
    <main><p>Split brain</p></main>
    <script>
      const text = document.querySelector('p');
      setInterval(() => text.parentNode.append(text), 20);
    </script>`);
  return page;
}

test('text that is fading in is measured as it will look', async () => {
  await expectAccessible(await fadingText('black'));
});

test('text that stays too faint is reported', async () => {
  await expect(expectAccessible(await fadingText('silver'))).rejects.toMatchObject({
    actual: ['color-contrast: p'],
  });
});
