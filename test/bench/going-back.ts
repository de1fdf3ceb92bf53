import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { launchBrowser } from '../support/chromium.ts';
import { median, percentile, row } from './measure.ts';
import { addPdf, NOTE_TIME_OF, TIME_OF } from './own-slides.ts';
import type { Bench, Row } from './report.ts';
import type { Crowd } from './support/crowd.ts';
import { withServer, type Server } from './support/server.ts';

const STUDENTS = Number(process.env.STUDENTS ?? 120);
const SLIDES_BEFORE_ROUND = 40;
const PRESSES = 15;
const PAUSE_MS = 1200;
const PAINT_MS = 5000;

/** Puts a round after the deck's first slides. */
const INSERT_ROUND = `(() => {
  const plan = JSON.parse(localStorage.getItem('quorum-call:plan:bench'));
  const [deck] = plan.items;
  plan.items = [
    { ...deck, id: 'before', pdf: { ...deck.pdf, last: ${SLIDES_BEFORE_ROUND} } },
    { id: 'round', kind: 'round', part: 'live-class', steps: ['split-brain'] },
    { ...deck, id: 'after', pdf: { ...deck.pdf, first: ${SLIDES_BEFORE_ROUND + 1} } },
  ];
  localStorage.setItem('quorum-call:plan:bench', JSON.stringify(plan));
})()`;

export const goingBack: Bench = {
  name: 'going-back',
  text: `An earlier slide and an earlier result on a wall in Chromium, with ${STUDENTS} students connected`,
  run: () => withServer({}, measure),
};

const slide = (number: number): string => `[data-pdf-page][alt="Slide ${number}"]`;

async function measure(server: Server, crowd: Crowd): Promise<Row[]> {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    await addPdf(page, server);
    await page.goto(`${server.url}/icon.svg`);
    await page.evaluate(INSERT_ROUND);
    await page.goto(`${server.url}/plan/bench`);
    await page.getByRole('button', { name: 'Teach' }).click();
    await page.waitForURL(/\/console\//);
    const code = new URL(page.url()).pathname.split('/').at(-1) ?? '';
    const wall = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
    await wall.goto(`${server.url}/screen/${code}`);
    await crowd.do('join', server.url, code, STUDENTS);
    await teach(page, wall, crowd);

    await page.evaluate(NOTE_TIME_OF('keydown'));
    const timeTo = async (selector: string, key: string): Promise<number> => {
      await sleep(PAUSE_MS);
      const shown = wall.evaluate<number>(TIME_OF(selector));
      await page.keyboard.press(key);
      return (await shown) - (await page.evaluate<number>('began'));
    };
    const [results, slides]: [number[], number[]] = [[], []];
    while (results.length < PRESSES) {
      results.push(await timeTo('[data-wall] [role=img]', 'PageUp'));
      await timeTo(slide(SLIDES_BEFORE_ROUND + 1), 'PageDown');
    }
    while (slides.length < PRESSES) {
      // Far from the last one, so that the server does not have the page.
      const number = 1 + ((slides.length * 17) % SLIDES_BEFORE_ROUND);
      await page.keyboard.type(String(number));
      slides.push(await timeTo(slide(number), 'Enter'));
    }
    const spread = (times: number[]): string => `p95 ${Math.round(percentile(times, 0.95))}; target 300`;
    return [
      row('an earlier result is on the wall, median', median(results), 'ms', spread(results)),
      row('an earlier slide is on the wall, median', median(slides), 'ms', spread(slides)),
    ];
  } finally {
    await browser.close();
  }
}

/** Up to the first slide after the round. */
async function teach(page: Page, wall: Page, crowd: Crowd): Promise<void> {
  const button = page.getByRole('group', { name: 'Round controls' }).getByRole('button').last();
  await button.filter({ hasText: 'Next: your slides' }).waitFor();
  for (let number = 1; number <= SLIDES_BEFORE_ROUND; number++) {
    await sleep(number === 2 ? PAUSE_MS : 0);
    await page.keyboard.press('PageDown');
    await wall.locator(slide(number)).waitFor();
  }
  while (!(await wall.locator(slide(SLIDES_BEFORE_ROUND + 1)).isVisible())) {
    await sleep(PAUSE_MS);
    if ((await button.innerText()).startsWith('Heal')) await crowd.do('paint', PAINT_MS);
    await page.keyboard.press('PageDown');
    await sleep(PAUSE_MS);
  }
}
