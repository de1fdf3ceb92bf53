import { expect, test } from 'vitest';
import { gradebookCsv } from '#client/src/features/report/gradebook.ts';
import { ServedClass } from '../story/served-class.ts';
import { sweepSeeds } from '../support/sweep.ts';
import { drawCorrection, PRIVATE_NOTE, takePoints } from './corrections.ts';
import { playTerm } from './play-term.ts';
import { ACTIONS } from './undoable.ts';
import {
  expectCsv,
  expectFilledCourse,
  expectGradebook,
  expectOverview,
  expectOwnMarks,
  expectQuestions,
  expectTable,
} from './views.ts';

function queryFor(day: string | null): string {
  return day === null ? '' : `?meetingsFrom=${day}T00:00-04:00&meetingsUntil=${day}T23:59:59.999-04:00`;
}

test.each(sweepSeeds(40, 3))('every view of the marks agrees with a term’s diary, seed %i', async (seed) => {
  const { room, diary, draws } = await playTerm(seed);
  const served = await ServedClass.of(room);
  async function request(route: string, token = room.secret, patch?: object) {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const change = patch && { method: 'PATCH', body: JSON.stringify(patch) };
    const reply = await fetch(`${served.url}/api/classrooms/${served.code}/${route}`, { headers, ...change });
    const body = await reply.json();
    expect(reply.status, JSON.stringify([patch, body])).toBe(200);
    if (!route.startsWith('marks?person=')) expect(JSON.stringify(body)).not.toContain(PRIVATE_NOTE);
    return body;
  }

  let filledGrades = 0;
  for (const counts of draws.shuffled(['first', 'last', 'any'] as const)) {
    const patches = [0, 1, 2, 3, 4].map(() => drawCorrection(diary, draws)).filter((patch) => patch !== null);
    diary.counts = counts;
    for (const patch of [...patches, { counts }]) await request('marks', room.secret, patch);
    for (const day of [null, ...diary.days]) {
      const table = await request(`marks${queryFor(day)}`);
      expectTable(table, diary, day);
      filledGrades += expectFilledCourse(table, diary, day);
      const gradebook = await request(`gradebook${queryFor(day)}`);
      expectGradebook(gradebook, diary, day);
      expectCsv(gradebookCsv(gradebook), diary, day);
    }
    expectQuestions((await request('questions')).questions, diary);
    expectOverview(await request('overview'), diary);
    for (const device of diary.devices)
      expectOwnMarks((await request('questions', device.token)).marks, diary, device);
  }
  expect(filledGrades).toBeGreaterThan(30);

  const correct = (patch: object) => request('marks', room.secret, patch);
  async function views(): Promise<object[]> {
    const routes = ['marks', 'gradebook', 'overview', 'students', 'questions?names'];
    const all = await Promise.all(routes.map((route) => request(route)));
    for (const { token } of diary.devices.filter((_, place) => place % 4 === seed % 4))
      all.push(await request('questions', token));
    return all;
  }
  // Giving a point again would only change its note.
  while (diary.gifts.length > 0) await correct(takePoints(diary, draws));
  await correct({ counts: 'last' });
  for (const drawAction of ACTIONS) {
    const before = await views();
    const { patch, undo } = drawAction(await request('marks'), draws);
    await correct(patch);
    await correct(await undo((person) => request(`marks?person=${person}`)));
    expect(await views(), JSON.stringify(patch)).toEqual(before);
    // It is made again, so that the later actions come on top of it.
    await correct(patch);
  }
});
