import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { launchBrowser } from '../support/chromium.ts';
import { median, monotonicMs, percentile, row } from './measure.ts';
import { addPdf, NOTE_TIME_OF, TIME_OF } from './own-slides.ts';
import type { Bench, Row } from './report.ts';
import type { Crowd } from './support/crowd.ts';
import { withServer, type Server } from './support/server.ts';

const STUDENTS = Number(process.env.STUDENTS ?? 120);
const SLIDES_BEFORE_ROUND = 40;
const PRESSES = 15;
const FIVE_NODES_PRESSES = 5;
const PAUSE_MS = 1200;
const PAINT_MS = 5000;
const FILE_TIMEOUT_MS = 300_000;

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

export const meeting: Bench = {
  name: 'meeting',
  text: `Going back, five nodes and the file for absent students in Chromium, with ${STUDENTS} students connected`,
  run: () => withServer({}, measure),
};

const slide = (number: number): string => `[data-pdf-page][alt="Slide ${number}"]`;

const button = (page: Page, name: string): Locator => page.getByRole('button', { name }).first();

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
    await page.evaluate(NOTE_TIME_OF('pointerup'));
    const timeTo = async (selector: string, act: () => Promise<void>): Promise<number> => {
      await sleep(PAUSE_MS);
      const shown = wall.evaluate<number>(TIME_OF(selector));
      await act();
      return (await shown) - (await page.evaluate<number>('began'));
    };
    const press = (key: string) => (): Promise<void> => page.keyboard.press(key);
    const [results, slides, openings, returns]: [number[], number[], number[], number[]] = [[], [], [], []];
    while (results.length < PRESSES) {
      results.push(await timeTo('[data-wall] [role=img]', press('PageUp')));
      await timeTo(slide(SLIDES_BEFORE_ROUND + 1), press('PageDown'));
    }
    while (openings.length < FIVE_NODES_PRESSES) {
      openings.push(await timeTo('[data-node="n5"]', () => button(page, 'Five nodes').click()));
      returns.push(
        await timeTo(slide(SLIDES_BEFORE_ROUND + 1), () => button(page, 'Return to the slides').click()),
      );
    }
    while (slides.length < PRESSES) {
      // Far from the last one, so that the server does not have the page.
      const number = 1 + ((slides.length * 17) % SLIDES_BEFORE_ROUND);
      await page.keyboard.type(String(number));
      slides.push(await timeTo(slide(number), press('Enter')));
    }
    const spread = (times: number[]): string => `p95 ${Math.round(percentile(times, 0.95))}; target 300`;
    const longest = (times: number[]): string => `at most ${Math.max(...times)}`;
    return [
      row('an earlier result is on the wall, median', median(results), 'ms', spread(results)),
      row('an earlier slide is on the wall, median', median(slides), 'ms', spread(slides)),
      row('five nodes are on the wall, median', median(openings), 'ms', longest(openings)),
      row('  the slide is back, median', median(returns), 'ms', longest(returns)),
      row(
        `the file for absent students has its ${SLIDES_BEFORE_ROUND + 1} slides after`,
        await prepareFile(page),
        'ms',
      ),
    ];
  } finally {
    await browser.close();
  }
}

/** Resolves to the time from including the slides until the dialog states the file's size. */
async function prepareFile(page: Page): Promise<number> {
  await button(page, 'Menu').click();
  await button(page, 'Finish for today').click();
  await button(page, 'I have saved it').click();
  await page.getByRole('link', { name: 'Go to the class’s page' }).click();
  await button(page, 'Send to absent students').click();
  const began = monotonicMs();
  await page.getByLabel('Include the slides that were shown').check();
  await page.getByText('the file will be about').waitFor({ timeout: FILE_TIMEOUT_MS });
  return monotonicMs() - began;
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
