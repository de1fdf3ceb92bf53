import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { nodesFor, READY_SETUPS } from '../../shared/classroom/ready-setups.ts';
import { launchBrowser } from '../support/chromium.ts';
import { median, monotonicMs, percentile, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import type { Crowd } from './support/crowd.ts';
import { mainThreadMeter } from './support/page.ts';
import { command, cue, withServer, type Server } from './support/server.ts';

const CLASS_SIZES = [300, 1000];
const PAINT_MS = 20_000;
/** Long enough for an election. */
const SETTLE_MS = 3000;

type Case = { readonly system: string; readonly students: number; readonly screen: string };

/** `drawnAt`: by side and cell, the start of the frame after the one that first drew it. */
type Drawing = { readonly frames: number; readonly drawnAt: Readonly<Record<string, number>> };

// As text: this file is compiled without the names of a browser.
const WATCH_DRAWING = `{
  window.drawing = { frames: 0, drawnAt: {} };
  let added = [];
  const { fill } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fill = function (path) {
    fill.call(this, path);
    if (this.canvas.dataset.layer !== 'paint') return;
    // A cell is drawn around its centre, and is 10 units wide.
    const { a, e, f } = this.getTransform();
    const [size, column, row] = [Math.round(this.canvas.width / (10 * a)), e / (10 * a), f / (10 * a)].map(Math.floor);
    added.push(this.canvas.closest('[data-copy]').dataset.copy + (row * size + column));
  };
  let drawn = [];
  requestAnimationFrame(function count() {
    drawing.frames++;
    for (const cell of drawn) drawing.drawnAt[cell] ??= Date.now();
    [drawn, added] = [added, []];
    requestAnimationFrame(count);
  });
}`;

export const canvas: Bench = {
  name: 'canvas',
  text: `A partitioned class paints all its strokes within ${PAINT_MS / 1000} s, watched in Chromium without a GPU`,
  async run() {
    const browser = await launchBrowser();
    const rows: Row[] = [];
    try {
      for (const one of chosenCases()) {
        const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
        page.context().setDefaultTimeout(60_000);
        rows.push(...(await withServer({}, (server, crowd) => measure(one, server, crowd, page))));
        await page.close();
      }
    } finally {
      await browser.close();
    }
    return rows;
  },
};

/** CASE=SYSTEM,STUDENTS[,console] chooses a single one. */
function chosenCases(): Case[] {
  const [system, students = '300', screen = 'wall'] = process.env['CASE']?.split(',') ?? [];
  if (system !== undefined) return [{ system, students: Number(students), screen }];
  return CLASS_SIZES.flatMap((size) =>
    READY_SETUPS.map((setup) => ({ system: setup.system, students: size, screen })),
  );
}

async function measure(
  { system, students, screen }: Case,
  server: Server,
  crowd: Crowd,
  page: Page,
): Promise<Row[]> {
  const room = await server.openClass({
    system,
    workload: 'canvas',
    nodes: nodesFor(students),
    overflow: 'share',
    seed: 1,
  });
  const instructor = await server.openConsole(room);
  let virtualNow = 0;
  instructor.on('clock', ({ now }) => (virtualNow = now));
  await crowd.do('join', server.url, room.code, students);
  await cue(instructor, { kind: 'canvas', move: 'clear', picture: 0 });
  await page.goto(
    server.url + (screen === 'console' ? `/console/${room.code}#${room.secret}` : `/screen/${room.code}`),
  );
  await page.locator('[data-copy]').first().waitFor();
  await command(instructor, { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  await page.getByText('The network is cut. Paint!').first().waitFor();
  await sleep(SETTLE_MS);

  const sentBefore = await server.sentCharacters();
  const mainThreadShare = await mainThreadMeter(page);
  await page.evaluate(WATCH_DRAWING);
  const began = { at: monotonicMs(), cpuMs: server.cpuMs, virtualNow };
  const strokes = await crowd.do('paint', PAINT_MS);
  const { frames } = await page.evaluate<Drawing>('drawing');
  const elapsedMs = monotonicMs() - began.at;
  const serverShare = (server.cpuMs - began.cpuMs) / elapsedMs;
  const pace = (virtualNow - began.virtualNow) / elapsedMs;
  const screenShare = await mainThreadShare();
  const sent = (await server.sentCharacters()) - sentBefore;

  const healedAt = monotonicMs();
  await command(instructor, { kind: 'heal', between: null });
  await page.getByText('One picture again.').first().waitFor();
  const catchUpMs = monotonicMs() - healedAt;

  const { drawnAt } = await page.evaluate<Drawing>('drawing');
  // A is etcd's minority, whose strokes fail.
  const delays = strokes
    .filter(({ group }) => system !== 'etcd' || group !== 'A')
    .map(({ group, cell, sentAt }) => (drawnAt[`${group}${cell}`] ?? Infinity) - sentAt);
  const roundTrips = strokes.map(({ roundTripMs }) => roundTripMs);
  const latency = (figure: string, samples: readonly number[], target: number): Row =>
    row(
      figure,
      percentile(samples, 0.99),
      'ms',
      `median ${Math.round(median(samples))}; target ${target} with 300`,
    );
  return [
    row(`${system}, ${students} students`, strokes.length, 'strokes'),
    latency('  acknowledged, p99', roundTrips, 100),
    latency(`  on the ${screen}, p99`, delays, 300),
    row('  server CPU', 100 * serverShare, '%', `all threads; target 100; ${pace.toFixed(2)} × real time`),
    row(
      `  ${screen}`,
      (1000 * frames) / elapsedMs,
      'frames/s',
      `target 50; main thread ${Math.round(100 * screenShare)}% of a core`,
    ),
    row('  sent to each phone', sent / elapsedMs / students, 'kB/s'),
    row('  the copies agree after the heal', catchUpMs / 1000, 's', 'target 15'),
  ];
}
