import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { launchBrowser } from '../support/chromium.ts';
import { hostExportedSite, type StaticHost } from '../support/static-host.ts';
import type { Bench, Row } from './report.ts';

/** The lesson with the most phones. */
const LESSON = '05-both-said-yes';
const RUNS = 5;
const IDLE_MS = 1000;

const VIEWS = [
  {
    name: 'rehearsal',
    address: `#rehearse&lesson=${LESSON}`,
    viewport: { width: 1366, height: 768 },
    targetKb: '1,000',
    isReady: `document.querySelector('[data-kind=scene]') && document.querySelectorAll('nav button bdi').length >= 2`,
  },
  {
    name: 'homework',
    address: `?homework#open=${LESSON}`,
    viewport: { width: 390, height: 664 },
    targetKb: '900',
    isReady: `document.querySelector('[data-kind=lobby]')`,
  },
];

/** A lesson from the exported site, in a browser that has never seen it. */
export const solo: Bench = {
  name: 'solo',
  text: 'A lesson from the exported site, with an empty cache, in Chromium without a graphics card',
  async run() {
    const [browser, site] = [await launchBrowser(), await hostExportedSite()];
    try {
      const rows: Row[] = [];
      for (const view of VIEWS) {
        const runs = [];
        for (let run = 0; run < RUNS; run++) runs.push(await visit(browser, site, view));
        const times = runs.map(({ ms }) => Math.round(ms)).sort((a, b) => a - b);
        const { bytes, files } = runs[0];
        rows.push(
          {
            figure: `${view.name}: interactive after`,
            value: times[Math.floor(RUNS / 2)],
            unit: 'ms',
            note: `median of ${RUNS}, from ${times[0]} to ${times.at(-1)}; first slide shown, phones in view joined; target 2,000`,
          },
          {
            figure: `${view.name}: downloaded`,
            value: Math.round(bytes / 1000),
            unit: 'kB',
            note: `gzip, ${files} files; target ${view.targetKb}`,
          },
        );
      }
      return rows;
    } finally {
      await browser.close();
      site.close();
    }
  },
};

async function visit(
  browser: Browser,
  site: StaticHost,
  { address, viewport, isReady }: (typeof VIEWS)[number],
) {
  const context = await browser.newContext({ viewport });
  const page = await context.newPage();
  site.sent.length = 0;
  await page.goto(`${site.url}solo.html${address}`, { waitUntil: 'commit' });
  // As text: this file is compiled without the names of a browser.
  const ms = await page.evaluate<number>(`new Promise((resolve) => setInterval(() => {
    if (${isReady}) resolve(performance.now());
  }, 20))`);
  await waitUntilIdle(site);
  await context.close();
  return { ms, bytes: site.sent.reduce((sum, { bytes }) => sum + bytes, 0), files: site.sent.length };
}

/** Asks the host, because Playwright's `networkidle` sometimes times out on this page. */
async function waitUntilIdle(site: StaticHost): Promise<void> {
  let files: number;
  do {
    files = site.sent.length;
    await sleep(IDLE_MS);
  } while (site.sent.length > files);
}
