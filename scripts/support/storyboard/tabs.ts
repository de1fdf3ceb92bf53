import path from 'node:path';
import {
  chromium,
  type Browser,
  type BrowserContextOptions,
  type CDPSession,
  type Page,
} from 'playwright-core';

export const TIMEOUT_MS = 120_000;
export const NO_TRANSITIONS =
  '*, ::before, ::after { transition: none !important; animation: none !important }';

export type Tab = { readonly page: Page; readonly session: CDPSession };
export type Frame = { readonly label: string; readonly png: Buffer };

/** The size of a sheet's frames, and how it arranges them. */
type SheetLayout = Readonly<Record<'width' | 'height' | 'sheetColumns' | 'sheetScale', number>>;

export function startBrowser(executablePath: string): Promise<Browser> {
  const args = ['--no-sandbox', '--disable-gpu', '--disable-background-networking'];
  return chromium.launch({ executablePath, args });
}

/** A page with inspect-slide.js. */
export async function openTab(
  browser: Browser,
  options: BrowserContextOptions = {},
  isDark = false,
): Promise<Tab> {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  await page.addInitScript({ path: path.join(import.meta.dirname, 'inspect-slide.js') });
  if (isDark) await page.addInitScript(`localStorage.setItem('quorum-call:theme', 'dark')`);
  page.on('pageerror', (error) => console.error(`The page reported an error: ${error.message}`));
  return { page, session: await context.newCDPSession(page) };
}

/** Playwright's own screenshot spends more time on compression. */
export async function capture({ session }: Tab): Promise<Buffer> {
  const { data } = await session.send('Page.captureScreenshot', { optimizeForSpeed: true });
  return Buffer.from(data, 'base64');
}

/** Labelled frames in one image. */
export async function drawSheet(tab: Tab, frames: readonly Frame[], layout: SheetLayout): Promise<Buffer> {
  const { width, height, sheetColumns: columns, sheetScale: scale } = layout;
  const [cellWidth, cellHeight] = [Math.round(width * scale) + 8, Math.round(height * scale) + 28];
  const cells = frames.map(
    ({ label, png }) =>
      `<div>${label}<br><img width="${cellWidth - 8}" src="data:image/png;base64,${png.toString('base64')}"></div>`,
  );
  const grid = `display:grid;grid-template-columns:repeat(${columns},${cellWidth}px);grid-auto-rows:${cellHeight}px`;
  const style = `${grid};margin:0 0 0 8px;overflow:hidden;background:#444;color:white;font:bold 16px/24px sans-serif`;
  const { page } = tab;
  const rows = Math.ceil(frames.length / columns);
  await page.setViewportSize({ width: columns * cellWidth + 8, height: rows * cellHeight + 4 });
  await page.setContent(`<!doctype html><body style="${style}">${cells.join('')}`);
  await page.evaluate('Promise.all([...document.images].map((image) => image.decode()))');
  return capture(tab);
}
