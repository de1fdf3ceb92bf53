import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { pdfPath } from '../slides/pdfs.ts';
import { differenceFromPdftoppm } from '../slides/slide-pages.ts';
import { ServerProcess } from '../support/browser.ts';
import { MAX_DIFFERENCE, WALL } from '../support/saved-image.ts';
import { WebKit } from './webkit.ts';

const PLAN = { version: 2, id: 'mine', title: 'Replication', items: [] };

/** The driver cannot work the browser's file dialog, so the page is given this file in its place. */
const CHOOSE_FILE = `
  const files = new DataTransfer();
  files.items.add(new File([Uint8Array.from(atob(arguments[0]), (byte) => byte.charCodeAt(0))], 'lecture.pdf'));
  HTMLInputElement.prototype.click = function () {
    this.files = files.files;
    this.dispatchEvent(new Event('change'));
  };`;
const SHOWS_PAGE = `return document.querySelector('[data-pdf-page][alt="Slide ' + arguments[0] + '"]')?.complete`;

const server = new ServerProcess();
beforeAll(() => server.start());
afterAll(() => server.stop());

test('a console in WebKit draws a page with a photograph as pdftoppm does', async () => {
  const origin = `http://127.0.0.1:${server.port}`;
  const browser = await WebKit.start(WALL);
  await browser.open(`${origin}/lessons`);
  await browser.evaluate(`localStorage.setItem('quorum-call:plan:mine', arguments[0])`, JSON.stringify(PLAN));
  await browser.open(`${origin}/plan/mine?edit`);
  await browser.evaluate(CHOOSE_FILE, readFileSync(pdfPath('lecture'), 'base64'));
  await browser.press(/^Slides from a PDF/);
  await browser.waitForText('Slides 1 to 40');
  await browser.press(/^Done$/);
  await browser.press(/^Teach$/);
  await browser.press(/^Next: your slides$/);
  for (const page of [1, 2]) {
    await browser.waitFor(SHOWS_PAGE, page);
    await browser.press(/^Next slide$/);
  }
  await browser.waitFor(SHOWS_PAGE, 3);
  await browser.press(/^Overview$/);
  await browser.waitFor(`return document.querySelector('[data-slide="12"] [data-drawn]') !== null`);
  await browser.press(/^Back to “Slide 3”$/);
  expect(await browser.errors()).toEqual([]);

  await browser.open(
    origin + (await browser.evaluate(`return location.pathname.replace('console', 'screen')`)),
  );
  await browser.waitFor(SHOWS_PAGE, 3);
  // The console has been left, and the wall says so below the page.
  await browser.evaluate(
    `document.querySelector('[data-slide]').style.cssText = 'position: fixed; inset: 0; z-index: 9'`,
  );
  expect(differenceFromPdftoppm(await browser.screenshot(), 'lecture', 3)).toBeLessThan(MAX_DIFFERENCE);
  expect(await browser.errors()).toEqual([]);
});
