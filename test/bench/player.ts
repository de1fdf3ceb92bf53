import type { Page } from 'playwright-core';
import { CANVAS_SETUPS } from '#shared/boards/canvas/setups.ts';
import { launchBrowser } from '../support/chromium.ts';
import { LiveClass } from './canvas/live-class.ts';
import { median, monotonicMs, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { profilePage } from './support/profile.ts';
import { withServer } from './support/server.ts';

const { STUDENTS = '30,1000' } = process.env;
const LATENCY_MS = 100;
const PLAY_MS = 5000;
/** Shares of the partition, back and forth. */
const SEEKS = [0.9, 0.1, 0.6, 0.3, 0.8, 0.2, 0.7, 0.4, 0.5];

// As text: this file is compiled without the names of a browser.
const SEEK = (share: number) => `new Promise((resolve) => {
  const slider = document.querySelector('footer input[type=range]');
  const { left, width } = document.querySelector('footer .outage').style;
  const began = performance.now();
  slider.value = (slider.max * (parseFloat(left) + ${share} * parseFloat(width))) / 100;
  slider.dispatchEvent(new Event('input', { bubbles: true }));
  requestAnimationFrame(() => requestAnimationFrame(() => resolve(performance.now() - began)));
})`;
const COUNT_FRAMES = `new Promise((resolve) => {
  const began = performance.now();
  let frames = 0;
  requestAnimationFrame(function count() {
    const elapsed = performance.now() - began;
    if (elapsed >= ${PLAY_MS}) return resolve((1000 * frames) / elapsed);
    frames++;
    requestAnimationFrame(count);
  });
})`;

export const player: Bench = {
  name: 'player',
  text: 'A recorded round of last write wins in the player: opening, seeking, playing, and healing earlier',
  async run() {
    const rows: Row[] = [];
    for (const students of STUDENTS.split(',').map(Number)) rows.push(...(await measureClass(students)));
    return rows;
  },
};

function measureClass(students: number): Promise<Row[]> {
  return withServer({}, async (server, crowd) => {
    const live = await LiveClass.open(server, crowd, {
      students,
      paintMs: 12_000,
      phones: 0,
      screen: 'wall',
    });
    const { classroom } = await (await fetch(`${server.url}/api/classrooms/${live.code}`)).json();
    try {
      await live.playRound(CANVAS_SETUPS[1]);
      await live.end();
    } finally {
      await live.close();
    }
    crowd.stop();
    const browser = await launchBrowser();
    try {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
      const stopProfile = await profilePage(page, 0);
      const rows = await watch(page, `${server.url}/replay/${classroom}`, students);
      await stopProfile();
      return rows;
    } finally {
      await browser.close();
    }
  });
}

async function watch(page: Page, address: string, students: number): Promise<Row[]> {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const session = await page.context().newCDPSession(page);
  const network = { offline: false, latency: LATENCY_MS, downloadThroughput: -1, uploadThroughput: -1 };
  await session.send('Network.emulateNetworkConditions', network);
  page.context().setDefaultTimeout(120_000);

  const opened = monotonicMs();
  await page.goto(address, { waitUntil: 'commit' });
  await page.locator('main[data-step] h2').first().waitFor();
  const firstPictureMs = monotonicMs() - opened;
  await button('Change the past').click();
  await button('Heal now').waitFor();
  const recordingMs = monotonicMs() - opened;

  await page.evaluate(SEEK(0));
  await button('Play').click();
  const framesPerSecond = await page.evaluate<number>(COUNT_FRAMES);
  await button('Pause').click();

  const seeks: number[] = [];
  for (const share of SEEKS) seeks.push(await page.evaluate<number>(SEEK(share)));

  await button('Heal now').click();
  const asked = monotonicMs();
  await button('Watch it').waitFor();
  return [
    row(
      `${students} students: first picture`,
      firstPictureMs / 1000,
      's',
      `${LATENCY_MS} ms of latency, empty cache`,
    ),
    row('  the recording is on screen', recordingMs / 1000, 's'),
    row('  playing the partition', framesPerSecond, 'frames/s'),
    row('  a seek, median', median(seeks), 'ms', `at most ${Math.round(Math.max(...seeks))} ms`),
    row('  a what-if’s result', (monotonicMs() - asked) / 1000, 's'),
  ];
}
