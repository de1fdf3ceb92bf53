import {
  compare,
  cueMove,
  FAST,
  healAndReveal,
  mergeCell,
  paint,
  paintOnBothSides,
  startRound,
  waitForPainting,
  waitForRound,
} from '../canvas-client.ts';
import { CUT, get, Student, studentIn, type Instructor, type Room } from '../client.ts';
import type { Scenario } from './classes.ts';

export const FIRST_ROUND = { system: 'etcd', workload: 'canvas', nodes: 12, seed: 1, overflow: 'share' };
/** Each side uses its whole budget of five strokes, and four cells are painted on both sides. */
export const CELLS_OF_A = [1, 2, 3, 4, 10];
export const CELLS_OF_B = [1, 2, 3, 4, 20];

export async function vote(students: Student[], votes: number[]) {
  for (const [i, choice] of votes.entries()) await students[i].vote(choice);
}

async function warmUpAndPredict(instructor: Instructor, students: Student[]) {
  await instructor.commandAll(FAST);
  await students[0].send('identify', { studentId: '0012345' });
  await cueMove(instructor, 'clear');
  await instructor.letTimePass(5000);
  await paint(students[0], [8, 9]);
  await cueMove(instructor, 'predict');
}

export async function voteAndCut(instructor: Instructor, students: Student[]) {
  await vote(students, [1, 2, 3, 0, 2, 3]);
  await instructor.commandAll(FAST);
  await instructor.commandAll(CUT);
  await instructor.letTimePass(4000);
}

export async function playRound(instructor: Instructor, students: Student[]) {
  await voteAndCut(instructor, students);
  await paintOnBothSides(instructor, students, CELLS_OF_A, CELLS_OF_B);
  await healAndReveal(instructor);
  await instructor.waitFor('question', ({ question }) => question?.is === 'graded');
}

/** Without bots, so that the figures follow from the students' strokes. */
export async function playFirstRound(instructor: Instructor, students: Student[]) {
  await cueMove(instructor, 'remove-bots');
  await warmUpAndPredict(instructor, students);
  await playRound(instructor, students);
}

export async function playThreeRounds(instructor: Instructor, students: Student[]) {
  await playFirstRound(instructor, students);
  for (const system of ['last-write-wins', 'vector-clock']) {
    await startRound(instructor, system);
    await playRound(instructor, students);
  }
}

async function playUntilOneCellIsMerged(instructor: Instructor, students: Student[]) {
  await playThreeRounds(instructor, students);
  await cueMove(instructor, 'merge');
  const mergedCell = await mergeCell(studentIn(students, 'A'), 'B');
  await instructor.letTimePass(10_000);
  return { mergedCell };
}

async function playUntilCompared(instructor: Instructor, students: Student[]) {
  await playUntilOneCellIsMerged(instructor, students);
  await cueMove(instructor, 'auto-merge');
  await waitForPainting(studentIn(students, 'A'), ({ results }) =>
    results.every(({ versions }) => versions.length === 1),
  );
  await instructor.letTimePass(10_000);
  await compare(instructor);
}

async function readJson(url: string, { code, secret }: Room, route: string) {
  return (await get(`${url}/api/classrooms/${code}/${route}`, secret)).json();
}

export const SCENARIOS: Record<string, Scenario> = {
  /** With bots. After the warm-up, four students have answered the first round's prediction. */
  'canvas-prediction': {
    form: FIRST_ROUND,
    signal: 'SIGTERM',
    async play(instructor, students) {
      await warmUpAndPredict(instructor, students);
      await vote(students, [1, 2, 3, 1]);
    },
  },
  /** In the second round's partition, a student of side A has no strokes left, and one of side B has three. */
  'canvas-partition': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await playFirstRound(instructor, students);
      await startRound(instructor, 'last-write-wins');
      await voteAndCut(instructor, students);
      await paintOnBothSides(instructor, students, CELLS_OF_A, CELLS_OF_B.slice(0, 2));
    },
  },
  /** In the third round, one of four conflicting cells has been merged in favour of side B. */
  'canvas-merge': { form: FIRST_ROUND, signal: 'SIGKILL', play: playUntilOneCellIsMerged },
  /** The other cells have been merged automatically, and the three systems compared. */
  'canvas-compared': { form: FIRST_ROUND, signal: 'SIGKILL', play: playUntilCompared },
  'canvas-ended': {
    form: FIRST_ROUND,
    signal: 'SIGTERM',
    async play(instructor, students, url, room) {
      await playUntilCompared(instructor, students);
      await instructor.commandAll({ kind: 'end' });
      await instructor.waitFor('ending');
      return { ending: await readJson(url, room, 'ending') };
    },
  },
  /** An eighth student got the first prediction right, and left. The round is revealed. */
  'kept-marks': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students, url, room) {
      const leaver = await new Student(url, room.code).join('Barbara');
      await leaver.send('identify', { studentId: 'B-42' });
      await cueMove(instructor, 'remove-bots');
      await warmUpAndPredict(instructor, students);
      await leaver.vote(1);
      await playRound(instructor, students);
      await waitForRound(instructor, ({ phase }) => phase === 'reveal');
      await leaver.send('leave', { keepMarks: true });
      leaver.close();
      return { leaverToken: leaver.token, records: await readJson(url, room, 'students') };
    },
  },
};
