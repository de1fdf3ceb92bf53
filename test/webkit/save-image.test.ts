import { afterAll, beforeAll, expect, test } from 'vitest';
import { ServerProcess } from '../support/browser.ts';
import {
  differenceOf,
  enlarge,
  FAULTS,
  MAX_DIFFERENCE,
  RESTORE,
  slideAt,
  SLIDES,
  WALL,
} from '../support/saved-image.ts';
import { WebKit } from './webkit.ts';

/** The driver has no downloads, so the page keeps the file that it would save. */
const SAVE = `
  const button = document.querySelector(arguments[0]);
  if (button === null) return false;
  window.saved = null;
  URL.createObjectURL = (blob) => {
    const reader = new FileReader();
    reader.onload = () => (window.saved = reader.result.split(',')[1]);
    reader.readAsDataURL(blob);
    return '#';
  };
  HTMLAnchorElement.prototype.click = () => {};
  button.click();
  return true;`;

const server = new ServerProcess();
beforeAll(() => server.start());
afterAll(() => server.stop());

test('ten kinds of saved slide match their screenshots', async () => {
  const browser = await WebKit.start(WALL);
  async function save(button: string): Promise<Buffer> {
    await browser.waitFor(SAVE, button);
    return Buffer.from(await browser.waitFor('return window.saved'), 'base64');
  }
  async function screenshotOf(selector: string): Promise<Buffer> {
    await browser.evaluate(`return ${enlarge(selector)}`);
    const png = await browser.screenshot();
    await browser.evaluate(`return ${RESTORE}`);
    return png;
  }

  for (const [lesson, slides] of Object.entries(SLIDES)) {
    // With only another fragment, the page would not load again.
    await browser.open(`http://127.0.0.1:${server.port}/solo.html?${lesson}#slides&open=${lesson}`);
    for (const [kind, number] of Object.entries(slides)) {
      const button = `section:nth-of-type(${number}) > .tools > :last-child`;
      const [png, screenshot] = [await save(button), await screenshotOf(slideAt(number))];
      expect.soft(differenceOf(png, screenshot, `WebKit ${kind}`), kind).toBeLessThan(MAX_DIFFERENCE);
      if (kind !== 'partition') continue;

      for (const [fault, script] of Object.entries(FAULTS)) {
        await browser.evaluate(script);
        const difference = differenceOf(await save(button), screenshot, `WebKit ${fault}`);
        expect(difference, fault).toBeGreaterThan(MAX_DIFFERENCE);
      }
    }
    expect(await browser.errors()).toEqual([]);
  }
});
