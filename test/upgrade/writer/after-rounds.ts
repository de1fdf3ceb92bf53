import { randomUUID } from 'node:crypto';
import { post, studentIn, type Instructor, type Student } from '../client.ts';
import {
  cutBoard,
  healAndRevealBoard,
  moveRound,
  readBoth,
  requestIn,
  runErrand,
  startBoard,
  waitForPhase,
} from '../round-client.ts';
import { readJourneys, readStories } from '../story-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND, playFirstRound, vote } from './steps.ts';

const DESIGN = { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' };

async function playUntilReadsInCut(instructor: Instructor, students: Student[]) {
  await startBoard(instructor, 'reads');
  await moveRound(instructor, 'warm-up');
  await moveRound(instructor, 'predict');
  await requestIn(studentIn(students, 'A'), 'predict', () => ({
    kind: 'predict',
    prediction: 'stale-error',
  }));
  await cutBoard(instructor, 'reads');
  await readBoth(studentIn(students, 'A'));
}

async function playUntilErrandsInCut(instructor: Instructor, students: Student[]) {
  await startBoard(instructor, 'shop');
  await moveRound(instructor, 'design');
  await requestIn(studentIn(students, 'A'), 'design', () => ({ kind: 'design', design: DESIGN }));
  await moveRound(instructor, 'warm-up');
  await cutBoard(instructor, 'shop');
  await runErrand(studentIn(students, 'A'), { feature: 'price' });
  await runErrand(studentIn(students, 'A'), { feature: 'card' });
}

/**
 * After a round on each ready board, four students have voted in a shortened lesson. One has a link to her story, and
 * has revoked an earlier one.
 */
export const AFTER_ROUNDS: Scenario = {
  form: FIRST_ROUND,
  signal: 'SIGTERM',
  async play(instructor, students, url, room) {
    const api = `${url}/api/classrooms/${room.code}`;
    const { key: revokedKey } = await (await post(`${api}/story-link`, {}, students[0].token)).json();
    const headers = { authorization: `Bearer ${revokedKey}` };
    await fetch(`${url}/api/classes/${room.id}/linked-story`, { method: 'DELETE', headers });
    await playFirstRound(instructor, students);
    await playUntilReadsInCut(instructor, students);
    await healAndRevealBoard(instructor, 'reads');
    await playUntilErrandsInCut(instructor, students);
    await healAndRevealBoard(instructor, 'shop');
    await moveRound(instructor, 'compare');
    await waitForPhase(instructor, 'shop', 'compare');
    await post(
      `${api}/lesson`,
      { lesson: '01-who-may-write', afterLiveRound: true, ref: randomUUID() },
      room.secret,
    );
    await instructor.waitFor('slide', ({ slide }) => slide !== null);
    await instructor.advanceTo('question');
    await vote(students, [1, 0, 1, 2]);
    const { key } = await (await post(`${api}/story-link`, {}, students[0].token)).json();
    const tokens = students.map(({ token }) => token);
    const played = { date: Date.now(), storyKey: key, ...(await readStories(url, room, tokens)), revokedKey };
    return { ...played, journeys: await readJourneys(url, { ...room, ...played }) };
  },
};
