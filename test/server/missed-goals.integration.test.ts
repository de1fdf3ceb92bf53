import { expect, test } from 'vitest';
import { EXAMPLE } from '../teaching/example.ts';
import { openSignedIn, PASSWORD, request } from '../support/api.ts';
import { startApp, temporaryFolder } from '../support/app.ts';
import { connectInstructor, connectStudent, join, newRef } from '../support/browser-line.ts';
import { clockSetTo } from '../support/set-date.ts';

const HOUR = 3600_000;
const WEEK = 7 * 24 * HOUR;
const { choices: _, expected: __, ...UNASKED } = EXAMPLE;
/** The server's clock is real, so the script is as short as a stale read allows. */
const LESSON = {
  ...UNASKED,
  script: {
    ...EXAMPLE.script,
    until: 800,
    steps: [
      { at: 100, do: 'cut', between: ['A', 'B'] },
      { at: 200, do: 'write', node: 'n2', key: 'colour', value: 'green' },
      { at: 500, do: 'read', node: 'n1', key: 'colour' },
    ],
  },
  goal: { mishap: 'stale read' },
  words: { ...EXAMPLE.words, choices: [] },
};

/** A class that Ana, Ben and Cleo have joined, on a server that can be started again at a later date. */
async function openClass() {
  const folder = await temporaryFolder();
  const began = Date.now();
  const startAt = (ms: number) =>
    startApp({ env: { INSTRUCTOR_PASSWORD: PASSWORD }, folder, clock: clockSetTo(began + ms) });
  let server = await startAt(0);
  const { code, secret } = await openSignedIn(server.url, { system: 'single-copy', nodes: 3 });
  const tokens = new Map<string, string>();
  const enter = async (name: string) => {
    if (tokens.has(name)) await (await connectStudent(server.url, code, tokens.get(name))).next('seat');
    else tokens.set(name, (await join(server.url, code, name)).token);
  };
  for (const name of ['Ana', 'Ben', 'Cleo']) await enter(name);

  return {
    enter,
    async meetAt(ms: number, ...present: string[]) {
      await server.stop();
      server = await startAt(ms);
      for (const name of present) await enter(name);
    },
    async openLesson() {
      const form = { lesson: LESSON, ref: newRef() };
      expect((await request(server.url, `POST /api/classrooms/${code}/lesson`, secret, form)).status).toBe(
        201,
      );
    },
    async finishLesson() {
      const teacher = await connectInstructor(server.url, code, secret);
      await teacher.next('slide');
      const view = () => teacher.all('slide').at(-1);
      const pressNext = async () => {
        const { notes, slide } = view();
        const move = { slide: 'next', 'skip-cards': 'skip-cards' }[notes.next.does];
        const cue = { kind: 'slide', move, act: notes.act, from: slide.index };
        if (move !== undefined) await teacher.request('cue', { ref: newRef(), cue } as never);
        return notes.next.does;
      };
      await expect.poll(pressNext, { timeout: 60_000 }).toBe('end');
    },
    async leave(name: string) {
      const line = await connectStudent(server.url, code, tokens.get(name));
      await line.next('seat');
      expect(await line.request('leave', {})).toEqual({ ok: true });
    },
    /** Who has a mark for the goal, which is also who counts as present. */
    async marked() {
      const { body } = await request(server.url, `GET /api/classrooms/${code}/gradebook`, secret);
      const namesOf = (isCounted) => body.students.filter(isCounted).map(({ name }) => name);
      const marked = namesOf(({ marks }) => marks.some((mark) => mark !== null));
      expect(namesOf(({ tookPart = [] }) => tookPart.length > 0)).toEqual(marked);
      return marked;
    },
  };
}

test('a goal marks those who came late or whose phone slept, but nobody who arrives a week after it', async () => {
  const room = await openClass();
  await room.meetAt(WEEK, 'Ana');
  await room.openLesson();
  await room.finishLesson();
  await room.meetAt(WEEK + HOUR, 'Ben', 'Dan');
  expect(await room.marked()).toEqual(['Ana', 'Ben', 'Dan']);

  await room.meetAt(2 * WEEK, 'Ana', 'Ben', 'Cleo', 'Dan', 'Eve');
  expect(await room.marked()).toEqual(['Ana', 'Ben', 'Dan']);
  await room.leave('Cleo');
  await room.meetAt(3 * WEEK, 'Eve');
  expect(await room.marked()).toEqual(['Ana', 'Ben', 'Dan']);
}, 120_000);
