import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { READY_SETUPS } from '../../shared/classroom/ready-setups.ts';
import { parseRoomCode } from '../../shared/classroom/room-code.ts';
import { launchBrowser } from '../support/chromium.ts';
import { LiveClass } from './canvas/live-class.ts';
import { monotonicMs, row } from './measure.ts';
import type { Bench, Row } from './report.ts';
import { withServer, type Server } from './support/server.ts';

const { STUDENTS = '300' } = process.env;
const SAVERS = 1000;
/** As many requests as a shared address lets through at once. */
const AT_ONCE = 200;

export const story: Bench = {
  name: 'story',
  text: `A class plays three rounds and ends. After a restart, a student opens its story, and ${SAVERS} save it at once`,
  run: () =>
    withServer({}, async (server, crowd) => {
      const students = Number(STUDENTS);
      const live = await LiveClass.open(server, crowd, {
        students,
        paintMs: 6000,
        phones: 0,
        screen: 'wall',
      });
      try {
        for (const setup of READY_SETUPS) await live.playRound(setup);
        await live.compare();
        await live.end();
      } finally {
        await live.close();
      }
      const [code, tokens] = [parseRoomCode(live.code) ?? '', await crowd.do('tokens')];
      const { id } = await getJson(server, `classrooms/${code}/own-story`, tokens[0]);
      await server.kill();
      await server.start();
      const browser = await launchBrowser();
      try {
        const onPhone = await openAndSave(browser, `${server.url}/replay/${id}`, code, tokens[0]);
        return [...onPhone(students), ...(await saveTogether(server, id, code, tokens))];
      } finally {
        await browser.close();
      }
    }),
};

async function openAndSave(browser: Browser, url: string, code: string, token: string) {
  const page = await browser.newPage({ viewport: { width: 390, height: 664 } });
  await page.addInitScript(`localStorage.setItem('quorum-call:seat:${code}', '${token}')`);
  const began = monotonicMs();
  await page.goto(url);
  await page.getByRole('button', { name: 'Next: the cut' }).click();
  await page.getByText('You were in').waitFor();
  const shownMs = monotonicMs() - began;
  await page.getByRole('combobox', { name: 'Chapters' }).selectOption('end');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save my class' }).click(),
  ]);
  const { size } = await stat(await download.path());
  return (students: number): Row[] => [
    row(`${students} students: the first round's picture shows after`, shownMs, 'ms', 'with empty caches'),
    row('  the saved file has', size / 1000, 'kB'),
  ];
}

/** Sends the requests that saving makes, and meanwhile checks that the server still answers. */
async function saveTogether(
  server: Server,
  id: string,
  code: string,
  tokens: readonly string[],
): Promise<Row[]> {
  const [began, cpuBefore] = [monotonicMs(), server.cpuMs];
  let started = 0;
  const save = async (): Promise<void> => {
    while (started < SAVERS) {
      const token = tokens[started++ % tokens.length];
      await getJson(server, `classrooms/${code}/own-story`, token);
      await (await get(server, `classes/${id}/story`, token)).arrayBuffer();
    }
  };
  const progress = { isDone: false };
  const saving = Promise.all(Array.from({ length: AT_ONCE }, save)).finally(() => (progress.isDone = true));
  let slowestMs = 0;
  while (!progress.isDone) {
    const sentAt = monotonicMs();
    await fetch(`${server.url}/healthz`);
    slowestMs = Math.max(slowestMs, monotonicMs() - sentAt);
    await sleep(20);
  }
  await saving;
  return [
    row(`${SAVERS} students have their story after`, (monotonicMs() - began) / 1000, 's'),
    row('  server CPU for each', (server.cpuMs - cpuBefore) / SAVERS, 'ms'),
    row('  another request waits at most', slowestMs, 'ms'),
  ];
}

async function get(server: Server, route: string, token: string): Promise<Response> {
  const response = await fetch(`${server.url}/api/${route}`, {
    headers: { authorization: `Bearer ${token}` },
  });
  if (!response.ok) throw new Error(`${route}: ${response.status}`);
  return response;
}

async function getJson(server: Server, route: string, token: string) {
  return (await get(server, route, token)).json();
}
