import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { pdfPath } from '../slides/pdfs.ts';
import { launchBrowser } from '../support/chromium.ts';
import { median, percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import type { Crowd } from './support/crowd.ts';
import { withServer, type Server } from './support/server.ts';

const STUDENTS = 1000;
const TURNS = 40;
const LEAFED_TURNS = 20;
/** Between presses. Even the longer pause is far less than a lecturer spends on a page. */
const [TALK_MS, LEAF_MS] = [1700, 700];
/** Added in turn, so that presses meet the server in any part of its work. */
const VARIATION_MS = [0, 130, 260, 390];
/** Five lines of seven, in the console's window. */
const TILES_IN_VIEW = 35;
const PLAN = { version: 2, id: 'bench', title: '', items: [] };

/* Scripts are text, because this file is compiled without the names of a browser. Both pages have the same clock. */
export const NOTE_TIME_OF = (event: string): string =>
  `addEventListener('${event}', () => (window.began = Date.now()), true)`;
/** Resolves to the time of the first animation frame that has this image decoded, or this canvas drawn. */
export const TIME_OF = (selector: string): string => `(async () => {
  const find = () => document.querySelector('${selector}');
  await new Promise((resolve) => {
    const observer = new MutationObserver(() => find() && resolve(observer.disconnect()));
    if (find()) resolve();
    else observer.observe(document, { subtree: true, childList: true, attributes: true });
  });
  await find().decode?.();
  await new Promise(requestAnimationFrame);
  return Date.now();
})()`;

export const ownSlides: Bench = {
  name: 'own-slides',
  text: `A PDF of 200 pages on a console and a wall in Chromium, with ${STUDENTS} students connected`,
  run: () => withServer({}, measure),
};

async function measure(server: Server, crowd: Crowd): Promise<Row[]> {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    const thumbnailMs = await addPdf(page, server);
    await page.getByRole('button', { name: 'Done' }).click();
    await page.getByRole('button', { name: 'Teach' }).click();
    await page.waitForURL(/\/console\//);
    const code = new URL(page.url()).pathname.split('/').at(-1) ?? '';
    const wall = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
    await wall.goto(`${server.url}/screen/${code}`);
    await crowd.do('join', server.url, code, STUDENTS);
    await page.getByRole('button', { name: 'Next: your slides' }).waitFor();

    await page.evaluate(NOTE_TIME_OF('keydown'));
    let number = 0;
    const turn = async (times: number, pauseMs: number): Promise<number[]> => {
      const delays: number[] = [];
      while (delays.length < times) {
        await sleep(pauseMs + (VARIATION_MS[++number % VARIATION_MS.length] ?? 0));
        const shown = wall.evaluate<number>(TIME_OF(`[data-pdf-page][alt="Slide ${number}"]`));
        await page.keyboard.press('PageDown');
        delays.push((await shown) - (await page.evaluate<number>('began')));
      }
      return delays;
    };
    const [firstMs = NaN] = await turn(1, 5000);
    const overviewMs = await openOverview(page);
    const turns = await turn(TURNS, TALK_MS);
    const leafed = await turn(LEAFED_TURNS, LEAF_MS);
    return [
      row(
        'the first page is in the plan’s editor after',
        thumbnailMs,
        'ms',
        'from choosing the file; target 2,000',
      ),
      row('the first page is on the wall after', firstMs, 'ms', 'target 2,000'),
      row(
        'the next page is on the wall, p95',
        percentile(turns, 0.95),
        'ms',
        `${TURNS} presses, 2 s apart; target 200`,
      ),
      row('the next page is on the wall, median', median(turns), 'ms'),
      row(
        'the next page while leafing, p95',
        percentile(leafed, 0.95),
        'ms',
        `${LEAFED_TURNS} presses, 1 s apart`,
      ),
      row(
        'the overview of 200 pages is usable after',
        overviewMs.usable,
        'ms',
        'first opening; target 1,000',
      ),
      row('the overview has all thumbnails in view after', overviewMs.drawn, 'ms'),
    ];
  } finally {
    await browser.close();
  }
}

/** `usable`: every slide has its tile, and the one on the wall has its thumbnail. */
async function openOverview(page: Page): Promise<{ usable: number; drawn: number }> {
  const usable = page.evaluate<number>(TIME_OF('dialog:has([data-slide="200"]) [aria-current] [data-drawn]'));
  const drawn = page.evaluate<number>(TIME_OF(`[data-slide="${TILES_IN_VIEW}"] [data-drawn]`));
  await page.keyboard.press('o');
  const began = await page.evaluate<number>('began');
  const times = { usable: (await usable) - began, drawn: (await drawn) - began };
  await page.keyboard.press('Escape');
  return times;
}

/** Resolves to the time until the first thumbnail, which includes loading pdf.js. */
export async function addPdf(page: Page, server: Server): Promise<number> {
  await page.goto(`${server.url}/icon.svg`);
  await page.evaluate(`localStorage.setItem('quorum-call:plan:bench', '${JSON.stringify(PLAN)}')`);
  await page.goto(`${server.url}/plan/bench?edit`);
  await page.evaluate(NOTE_TIME_OF('change'));
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: /^Slides from a PDF/ }).click();
  await (await chooser).setFiles(pdfPath('200-pages'));
  const drawn = await page.evaluate<number>(TIME_OF('[data-drawn]'));
  return drawn - (await page.evaluate<number>('began'));
}
