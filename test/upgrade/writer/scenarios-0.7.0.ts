import { randomUUID } from 'node:crypto';
import { FAST } from '../canvas-client.ts';
import { post, Student, studentIn, type Instructor } from '../client.ts';
import {
  cutBoard,
  healAndRevealBoard,
  moveRound,
  readBoth,
  requestIn,
  runErrand,
  startBoard,
  waitForOwn,
  waitForPhase,
} from '../round-client.ts';
import { readStories } from '../story-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND, playFirstRound, vote } from './scenarios-0.5.0.ts';

const DESIGN = { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' };
/** Twelve clusters, of which the last two share a run. */
const LECTURE = 60;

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

/** The tests set their date from this. */
const now = () => ({ date: Date.now() });

export const SCENARIOS: Record<string, Scenario> = {
  /** A student of the minority has predicted, and has read in both ways during the partition. */
  reads: {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    play: (instructor, students) => playUntilReadsInCut(instructor, students).then(now),
  },
  /** She has designed the shop, and during the partition has asked for a price and used her gift card. */
  shop: {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    play: (instructor, students) => playUntilErrandsInCut(instructor, students).then(now),
  },
  /** Free play on last write wins has been revealed. Both sides had written the same key. */
  'free-play': {
    form: { system: 'last-write-wins', nodes: 7, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.commandAll(FAST);
      await cutBoard(instructor, 'plain');
      for (const group of ['A', 'B']) {
        await studentIn(students, group).operate({ kind: 'write', key: 'colour', value: group });
        await instructor.letTimePass(2000);
      }
      await healAndRevealBoard(instructor, 'plain');
      const { truths } = await waitForOwn(studentIn(students, 'A'), 'plain', (own) => own.truths.length > 0);
      return { ...now(), truths };
    },
  },
  /** After a round on each ready board, four students have voted in a shortened lesson. One has a link to her story. */
  'after-rounds': {
    form: FIRST_ROUND,
    signal: 'SIGTERM',
    async play(instructor, students, url, room) {
      await playFirstRound(instructor, students);
      await playUntilReadsInCut(instructor, students);
      await healAndRevealBoard(instructor, 'reads');
      await playUntilErrandsInCut(instructor, students);
      await healAndRevealBoard(instructor, 'shop');
      await moveRound(instructor, 'compare');
      await waitForPhase(instructor, 'shop', 'compare');
      const api = `${url}/api/classrooms/${room.code}`;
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
      return { ...now(), storyKey: key, ...(await readStories(url, room, tokens)) };
    },
  },
  /** Four students of a lecture have voted on the prediction. */
  lecture: {
    form: { lesson: '01-who-may-write' },
    signal: 'SIGKILL',
    async play(instructor, students, url, room) {
      const others: Student[] = [];
      while (students.length + others.length < LECTURE)
        others.push(await new Student(url, room.code).join(`Student ${others.length + 1}`));
      await instructor.commandAll(FAST);
      await instructor.advanceTo('question');
      await vote(students, [1, 0, 1, 2]);
      for (const student of others) await student.send('leave', {});
      for (const student of others) student.close();
      return now();
    },
  },
};
