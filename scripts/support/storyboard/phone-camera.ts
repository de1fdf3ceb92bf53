import path from 'node:path';
import type { Browser } from 'playwright-core';
import { capture, NO_TRANSITIONS, openTab, drawSheet, type Frame, type Tab } from './tabs.ts';
import type { PhoneInspection } from './report.ts';
import type { SentEvent } from './simulated-class.ts';

/** `textMin`: the smallest text that a picture may have, in pixels. */
export const PHONE_SIZES = [
  { width: 390, height: 664, textMin: 14 },
  { width: 320, height: 568, textMin: 12 },
] as const;
export type PhoneSize = (typeof PHONE_SIZES)[number];

export const PHONES_PER_SHEET = 10;
const SHEET_COLUMNS = 5;
/** No server has this address: the browser's requests are answered from the built files. */
const ORIGIN = 'http://127.0.0.1';
const NO_HEADLINES = 'hgroup, .given { filter: opacity(0) }';

type PhoneOptions = { readonly isDark: boolean; readonly blanksCaptions: boolean };

/** A student's page at one size, which shows one node after the other. */
export class PhoneCamera {
  readonly size: PhoneSize;
  readonly #browser: Browser;
  readonly #tab: Tab;
  #sheet: Tab | undefined;

  /** `root`: the folder that `buildPhonePage` returned. */
  static async open(
    browser: Browser,
    root: string,
    size: PhoneSize,
    options: PhoneOptions,
  ): Promise<PhoneCamera> {
    const { width, height } = size;
    const tab = await openTab(
      browser,
      { viewport: { width, height }, reducedMotion: 'reduce' },
      options.isDark,
    );
    const css = NO_TRANSITIONS + (options.blanksCaptions ? NO_HEADLINES : '');
    const body = `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="/style.css"><style>${css}</style><script type="module" src="/phone.js"></script>`;
    await tab.page.route('**/*', (route) => {
      const { pathname } = new URL(route.request().url());
      const file = path.join(root, 'dist/client', pathname);
      return route.fulfill(pathname === '/' ? { contentType: 'text/html', body } : { path: file });
    });
    await tab.page.goto(ORIGIN);
    return new PhoneCamera(browser, tab, size);
  }

  private constructor(browser: Browser, tab: Tab, size: PhoneSize) {
    this.#browser = browser;
    this.#tab = tab;
    this.size = size;
  }

  /** Forgets the students of the previous lesson. */
  async reset(): Promise<void> {
    await this.#tab.page.evaluate('phones.reset()');
  }

  async feed(node: string, events: readonly SentEvent[]): Promise<void> {
    await this.#tab.page.evaluate(`phones.feed(${JSON.stringify(node)}, ${JSON.stringify(events)})`);
  }

  show(node: string): Promise<PhoneInspection> {
    return this.#tab.page.evaluate<PhoneInspection>(`phones.show(${JSON.stringify(node)})`);
  }

  shoot(): Promise<Buffer> {
    return capture(this.#tab);
  }

  /** At most PHONES_PER_SHEET labelled phones in one image. */
  async sheet(frames: readonly Frame[]): Promise<Buffer> {
    this.#sheet ??= await openTab(this.#browser);
    return drawSheet(this.#sheet, frames, { ...this.size, sheetColumns: SHEET_COLUMNS, sheetScale: 1 });
  }
}
