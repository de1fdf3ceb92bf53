import type { Browser, Page } from 'playwright-core';

const CPU_SLOWDOWN = 6;

/** `answerMs`: from a tap until its outcome is drawn. `blockedShare`: the time spent in tasks of over 50 ms. */
export type PhoneFigures = {
  readonly answerMs: number;
  readonly longestTaskMs: number;
  readonly blockedShare: number;
};

/** Taps once halfway through, by when the picture is filling up. As text, because it runs in the page. */
const PAINT = `async (ms) => {
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const tasks = [];
  const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration)));
  observer.observe({ type: 'longtask' });
  const began = performance.now();
  await pause(ms / 2);
  const tappedAt = performance.now();
  [...document.querySelectorAll('button')].find(({ textContent }) => textContent.includes('Pick for me')).click();
  const isAnswered = () => document.querySelector('[data-mark]:not([data-mark=target], [data-mark=waiting])') !== null;
  while (!isAnswered() && performance.now() < began + 2 * ms) await pause(20);
  await new Promise(requestAnimationFrame);
  const answerMs = isAnswered() ? performance.now() - tappedAt : Infinity;
  await pause(began + ms - performance.now());
  observer.disconnect();
  const blockedShare = tasks.reduce((sum, task) => sum + task, 0) / (performance.now() - began);
  return { answerMs, longestTaskMs: Math.max(0, ...tasks), blockedShare };
}`;

/** A student's real page on a slow phone. */
export class Phone {
  readonly page: Page;

  private constructor(page: Page) {
    this.page = page;
  }

  static async join(browser: Browser, url: string, name: string): Promise<Phone> {
    const page = await browser.newPage({ viewport: { width: 390, height: 664 }, hasTouch: true });
    page.context().setDefaultTimeout(60_000);
    await page.goto(url);
    await page.getByLabel('Your name').fill(name);
    await page.getByRole('button', { name: 'Join', exact: true }).click();
    const phone = new Phone(page);
    await phone.shows('Get ready to paint');
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
    return phone;
  }

  shows(heading: string): Promise<void> {
    return this.page.locator('h1, h2', { hasText: heading }).first().waitFor();
  }

  paint(withinMs: number): Promise<PhoneFigures> {
    return this.page.evaluate(`(${PAINT})(${withinMs})`);
  }
}
