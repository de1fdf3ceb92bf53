import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { chromium, type Browser, type Page, type ViewportSize } from 'playwright-core';
import { BROWSER, find } from '../test-tools.ts';
import { startServer, type Server } from './storyboard/server.ts';
import { SteppedClock } from './storyboard/stepped-clock.ts';

export const WALL = { width: 1280, height: 720 };
export const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 360, height: 720 };
/** Long enough for the server to publish its views and for text to be fitted. */
export const SETTLE_MS = 1000;

/** The address that the pictures show. The browser itself uses the loopback address. */
const JOIN_ORIGIN = 'http://class.example';

const root = path.join(import.meta.dirname, '../..');

type Medium = 'stills' | 'film';

/** The built product in a browser, on a stepped clock, for the pictures in docs/images. */
export class PhotoSession {
  readonly server: Server;
  readonly #browser: Browser;
  readonly #medium: Medium;

  /** In a film, pages move, and a `Camera` can stop their clocks. */
  static async start(medium: Medium): Promise<PhotoSession> {
    const executablePath = process.env[BROWSER.variable] ?? find(BROWSER, process);
    if (executablePath === undefined)
      throw new Error(`Install ${BROWSER.title}, or set ${BROWSER.variable}.`);
    const server = await startServer(root, new SteppedClock(), { PUBLIC_URL: JOIN_ORIGIN });
    return new PhotoSession(
      server,
      await chromium.launch({ executablePath, args: ['--disable-background-networking'] }),
      medium,
    );
  }

  private constructor(server: Server, browser: Browser, medium: Medium) {
    this.server = server;
    this.#browser = browser;
    this.#medium = medium;
  }

  async open(address: string, viewport: ViewportSize): Promise<Page> {
    const { clock, origin } = this.server;
    const isFilm = this.#medium === 'film';
    const reducedMotion = isFilm ? 'no-preference' : 'reduce';
    const page = await this.#browser.newPage({ viewport, reducedMotion, colorScheme: 'light' });
    if (isFilm) await page.clock.install();
    await clock.during(address, page.goto(new URL(address, origin).href));
    await clock.during(address, page.getByRole('heading').first().waitFor());
    return page;
  }

  async joinOnPhone(code: string, name: string): Promise<Page> {
    const { clock } = this.server;
    const page = await this.open(`/j/${code}`, PHONE);
    await clock.during('the name', page.getByLabel('Your name').fill(name));
    await this.press(page, 'Join');
    await clock.during('a seat', page.getByRole('button', { name: 'Menu', exact: true }).waitFor());
    return page;
  }

  async press(page: Page, name: string): Promise<void> {
    await this.server.clock.during(name, page.getByRole('button', { name, exact: true }).click());
  }

  async shoot(page: Page): Promise<Buffer> {
    await this.server.clock.during('the page to settle', page.waitForTimeout(SETTLE_MS));
    return page.screenshot();
  }

  async sideBySide(pictures: readonly Buffer[]): Promise<Buffer> {
    const page = await this.#browser.newPage();
    const images = pictures.map(
      (png) => `<img style="border-radius:16px" src="data:image/png;base64,${png.toString('base64')}">`,
    );
    const row = 'display:flex;gap:16px;width:max-content;margin:0;padding:16px;background:#414b62';
    await page.setContent(`<!doctype html><body style="${row}">${images.join('')}`);
    const combined = await page.locator('body').screenshot();
    await page.close();
    return combined;
  }

  async close(): Promise<void> {
    await this.#browser.close();
    await this.server.stop();
  }
}

export function saveImage(name: string, png: Buffer): void {
  writeFileSync(path.join(root, 'docs/images', `${name}.png`), png);
  console.log(`docs/images/${name}.png: ${png.length} bytes`);
}
