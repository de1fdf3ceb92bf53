import http from 'node:http';
import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { InstructorKey } from '#client/src/net/instructor-key.ts';
import Recordings from '#client/src/pages/class/Recordings.svelte';
import { router } from '#client/src/ui/router.svelte.ts';
import { classPath } from '#client/src/ui/router.ts';
import type { Diary } from '../marks/diary.ts';
import { playTerm, TIME_ZONE } from '../marks/play-term.ts';
import { expectCsv } from '../marks/views.ts';
import { ServedClass } from '../story/served-class.ts';
import { sweepSeeds } from '../support/sweep.ts';

const PATIENT = { timeout: 60_000 };
const CELL_TEXTS = { '+': 'right', '-': 'wrong', o: 'answered' };

// The build's scripts cannot load beside a window, so the server runs from its source.
vi.mock('../support/program.ts', () => ({ programArguments: (file: string) => [file] }));

const saved = vi.hoisted(() => [] as string[]);
vi.mock('#client/src/ui/download.ts', async (original) => ({
  ...(await original()),
  saveText: (_name: string, _type: string, text: string) => saved.push(text),
}));

afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

/** The window's own `fetch` would refuse another origin. */
function fetchFrom(origin: string) {
  return (path: string, { method, headers, body }: RequestInit = {}) =>
    new Promise<Response>((resolve, reject) => {
      const options = { method, headers: Object.fromEntries(new Headers(headers)) };
      const request = http.request(new URL(path, origin), options, async (reply) => {
        const text = Buffer.concat(await reply.toArray()).toString();
        resolve(new Response(text, { status: reply.statusCode, headers: reply.headers as HeadersInit }));
      });
      request.on('error', reject).end(body);
    });
}

const textOf = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();

/** The page's rows are sorted by name, and have words for cells. */
async function expectPage(diary: Diary, day: string | null): Promise<void> {
  await fireEvent.change(screen.getByLabelText('Day'), { target: { value: day ?? '' } });
  const columns = diary.columnsOn(day);
  const expected = diary.rows.map((row) => ({
    total: String(diary.totalOf(row, columns)),
    answers: columns.flatMap((column) => CELL_TEXTS[diary.cellOf(row, column)] ?? []),
  }));
  const shownRows = () =>
    [...document.querySelectorAll('tbody tr')].map((row) => {
      // A cell has a second mark if the teacher has given its point.
      const marks = [...row.querySelectorAll('td .mark')].map(textOf);
      return {
        total: textOf(row.querySelector('td')),
        answers: marks.filter((text) => Object.values(CELL_TEXTS).includes(text)),
      };
    });
  const inAnyOrder = (rows: object[]) => rows.map((row) => JSON.stringify(row)).sort();
  await expect.poll(() => inAnyOrder(shownRows()), PATIENT).toEqual(inAnyOrder(expected));
}

async function downloadCsv(): Promise<string> {
  await fireEvent.click(screen.getByRole('button', { name: 'Download (CSV)' }));
  await expect.poll(() => saved.length, PATIENT).toBe(1);
  return saved.pop();
}

test.each(sweepSeeds(10, 1))(
  'the page Marks and its file agree with a term’s diary, seed %i',
  async (seed) => {
    vi.stubEnv('TZ', TIME_ZONE);
    const { room, diary, draws } = await playTerm(seed);
    const served = await ServedClass.inOwnProcess(room);
    vi.stubGlobal('fetch', fetchFrom(served.url));
    new InstructorKey(served.code).store(room.secret);
    router.go(classPath(served.id, 'marks'));
    render(Recordings);
    const days = (await screen.findByLabelText('Day', {}, PATIENT)).querySelectorAll('option');
    expect([...days].map(({ value }) => value)).toEqual(['', ...diary.days]);
    for (const day of [draws.pick(diary.days), null]) {
      await expectPage(diary, day);
      expectCsv(await downloadCsv(), diary, day);
    }
  },
);
