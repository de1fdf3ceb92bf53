import { chromium, type Browser, type BrowserContext } from 'playwright-core';
import { BROWSER, find } from '#scripts/test-tools.ts';

/** A test's page lives for seconds, so optimising its code, or starting helper processes for it, costs more than it saves. */
export const SHORT_LIVED_PAGES = [
  '--js-flags=--invocation-count-for-maglev=10000 --invocation-count-for-turbofan=100000',
  '--in-process-gpu',
  '--disable-software-rasterizer',
  '--enable-features=NetworkServiceInProcess2',
];

/** Chromium without a screen; `classroom.test` is this machine under a name that is not localhost. */
export async function launchBrowser(extraArgs: readonly string[] = []): Promise<Browser> {
  const executablePath = process.env[BROWSER.variable] ?? find(BROWSER, process);
  if (executablePath === undefined) throw new Error(`Install ${BROWSER.title}, or set ${BROWSER.variable}.`);
  return chromium.launch({
    executablePath,
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--host-resolver-rules=MAP classroom.test 127.0.0.1',
      ...extraArgs,
    ],
  });
}

/** Gives pages 15 animation frames a second, as a slow device would. Drawing 60 in software takes most of a core. */
export async function limitFrameRate(context: BrowserContext): Promise<void> {
  // As text: benchmarks compile this file without DOM types.
  await context.addInitScript(`
    window.requestAnimationFrame = (callback) =>
      setTimeout(() => callback(performance.now()), 67 - (Math.floor(performance.now()) % 67));
    window.cancelAnimationFrame = (frame) => clearTimeout(frame);
  `);
}
