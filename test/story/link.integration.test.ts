import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { questionsOf } from '#client/src/features/story/questions.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { request } from '../support/api.ts';
import { openClass, startApp, until } from '../support/app.ts';
import { BrowserLine, connectInstructor, join, newRef, studentHello } from '../support/browser-line.ts';

vi.setConfig({ testTimeout: 60_000 });

const QUESTION = {
  text: 'Two leaders?',
  choices: [
    { text: 'Never', when: { split: false } },
    { text: 'Certainly', when: { split: true } },
  ],
};

/** Ada and Ben have given different answers to a question that is still open. */
async function classWithAnswers() {
  const server = await startApp();
  const { url } = server;
  const room = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  const teacher = await connectInstructor(url, room.code, room.secret);
  const [ada, ben] = [await join(url, room.code, 'Ada'), await join(url, room.code, 'Ben')];
  const cue = (given: object) => teacher.request('cue', { ref: newRef(), cue: given } as never);
  await cue({ kind: 'ask', question: QUESTION });
  await ada.line.request('answer', { question: 1, choice: 0 });
  await ben.line.request('answer', { question: 1, choice: 1 });
  const end = async () => {
    await cue({ kind: 'reveal' });
    await teacher.request('command', { ref: newRef(), command: { kind: 'end' } });
    await until(
      'the results',
      async () => (await server.app.registry.read(room.id)).history.results.length > 0,
    );
  };
  const keyOf = async (token: string, at = url) =>
    (await request(at, `POST /api/classrooms/${room.code}/story-link`, token)).body.key;
  const open = (key: string, at = url) => request(at, `GET /api/classes/${room.id}/linked-story`, key);
  return { ...server, room, ada, ben, cue, end, keyOf, open };
}

test('a link opens its own student’s story, and neither a seat nor another class', async () => {
  const { url, room, ada, ben, end, keyOf, open, journal, folder } = await classWithAnswers();
  const [key, bensKey] = [await keyOf(ada.token), await keyOf(ben.token)];
  expect(await keyOf(ada.token)).toBe(key);
  for (const hello of [
    { ...studentHello(), token: key },
    { wire: WIRE_VERSION, role: 'instructor', secret: key },
  ])
    expect(await new BrowserLine(url, room.code, hello).refused()).toBe('not-allowed');
  const proofs = { proofs: [key] };
  const membership = await request(url, `POST /api/classes/${room.id}/membership`, null, proofs);
  expect(membership.body).toEqual({ membership: null });
  const other = await openClass(url, { nodes: 3, system: 'last-write-wins' });
  expect((await request(url, `GET /api/classes/${other.id}/linked-story`, key)).status).toBe(403);

  await end();
  const { body } = await open(key);
  expect(body).toMatchObject({ story: { isOver: true }, own: { name: 'Ada', questions: [{ mine: [0] }] } });
  expect((await open(bensKey)).body.own).toMatchObject({ name: 'Ben', questions: [{ mine: [1] }] });
  for (const secret of ['Ben', room.code, ada.token])
    expect(JSON.stringify(body)).not.toContain(`"${secret}"`);
  const file = await readFile(path.join(folder, `${room.id}.people.json`), 'utf8');
  expect(file + journal.join('')).not.toContain(key);
});

test('a link outlasts its seat and a restart, can be made after class, and ends with an erasure', async () => {
  const { url, room, ada, ben, end, keyOf, open, stop, folder } = await classWithAnswers();
  const cy = await join(url, room.code, 'Cy');
  const keys = { ada: await keyOf(ada.token), cy: await keyOf(cy.token) };
  // Cy never voted, so only the link is a reason to keep anything of him.
  for (const { line } of [ada, cy]) await line.request('leave', { keepMarks: true });
  await end();
  await stop();

  const restarted = (await startApp({ folder })).url;
  const all = [keys.ada, keys.cy, await keyOf(ben.token, restarted)];
  const names = () =>
    Promise.all(all.map(async (key) => (await open(key, restarted)).body.own?.name ?? null));
  expect(await names()).toEqual(['Ada', 'Cy', 'Ben']);
  for (const person of ['p1', 'p2'])
    await request(restarted, `DELETE /api/classrooms/${room.code}/students?person=${person}`, room.secret);
  expect(await names()).toEqual([null, 'Cy', null]);
});

test('a student who erases their own marks ends their link', async () => {
  const { ada, keyOf, open } = await classWithAnswers();
  const key = await keyOf(ada.token);
  await ada.line.request('leave', { keepMarks: false });
  expect((await open(key)).status).toBe(403);
});

test('a student who rejoins is told that they did not vote only for later questions', async () => {
  const { url, room, ada, cue, end, keyOf, open } = await classWithAnswers();
  await ada.line.request('leave', { keepMarks: true });
  // Another spelling, so that nothing but the time of joining connects the two seats.
  const again = await join(url, room.code, 'Ada L.');
  await cue({ kind: 'reveal' });
  await cue({ kind: 'ask', question: QUESTION });
  await end();
  const { story, own } = (await open(await keyOf(again.token))).body;
  const questions = story.chapters.flatMap((chapter) => questionsOf(chapter, story.chapters, own));
  expect(questions.map(({ number, isOwn }) => [number, isOwn])).toEqual([
    [1, false],
    [2, true],
  ]);
});

test('a seat token tells its class’s name and date', async () => {
  const { url, room, ada } = await classWithAnswers();
  await request(url, `PATCH /api/classes/${room.id}`, room.secret, { name: 'Week 3' });
  const { opened } = (await request(url, `GET /api/classes/${room.id}`)).body;
  const { body } = await request(url, `GET /api/classrooms/${room.code}/own-class`, ada.token);
  expect(body).toEqual({ id: room.id, name: 'Week 3', opened, isOver: false, studentName: 'Ada' });
});

test('a revoked link never works again, and its student can get a new one', async () => {
  const { url, room, ada, ben, keyOf, open, stop, folder } = await classWithAnswers();
  const revoke = (key: string) => request(url, `DELETE /api/classes/${room.id}/linked-story`, key);
  const [first, bens] = [await keyOf(ada.token), await keyOf(ben.token)];
  expect([(await revoke(first)).status, (await revoke(first)).status]).toEqual([204, 403]);
  expect((await open(bens)).status).toBe(200);
  await ben.line.request('leave', { keepMarks: true });
  expect((await revoke(bens)).status).toBe(204);
  await stop();

  const restarted = (await startApp({ folder })).url;
  const second = await keyOf(ada.token, restarted);
  const opened = await Promise.all([first, bens, second].map((key) => open(key, restarted)));
  expect(opened.map(({ status }) => status)).toEqual([403, 403, 200]);
});
