import { expect, test } from 'vitest';
import { gradebookCsv } from '#client/src/features/report/gradebook.ts';
import { ServedClass } from '../story/served-class.ts';
import { sweepSeeds } from '../support/sweep.ts';
import { drawCorrection } from './corrections.ts';
import { playTerm } from './play-term.ts';
import {
  expectCsv,
  expectFilledCourse,
  expectGradebook,
  expectOverview,
  expectOwnMarks,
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
    return body;
  }

  let filledGrades = 0;
  for (const counts of draws.shuffled(['first', 'last', 'any'] as const)) {
    const patches = [0, 1, 2].map(() => drawCorrection(diary, draws)).filter((patch) => patch !== null);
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
    expectOverview(await request('overview'), diary);
    for (const device of diary.devices)
      expectOwnMarks((await request('questions', device.token)).marks, diary, device);
  }
  expect(filledGrades).toBeGreaterThan(30);
});
