import { randomUUID } from 'node:crypto';
import {
  chooseInPair,
  compare,
  cueMove,
  FAST,
  paintOnBothSides,
  waitForPainting,
  waitForRound,
} from '../canvas-client.ts';
import { post, Student, studentIn, type Instructor, type Room } from '../client.ts';
import { readStories } from '../story-client.ts';
import type { Scenario } from './classes.ts';
import {
  CELLS_OF_A,
  CELLS_OF_B,
  FIRST_ROUND,
  playFirstRound,
  playThreeRounds,
  vote,
  voteAndCut,
} from './scenarios-0.5.0.ts';

/** The smallest class that gets hubs. */
const LARGE_CLASS = 101;
const NEXT_LESSON = '01-who-may-write';

async function playUntilOneRivalHasChosen(instructor: Instructor, students: Student[]) {
  await playThreeRounds(instructor, students);
  await cueMove(instructor, 'merge');
  return { pairedCell: await chooseInPair(studentIn(students, 'A'), 'A') };
}

async function playUntilRuleVote(instructor: Instructor, students: Student[]) {
  const extras = await playUntilOneRivalHasChosen(instructor, students);
  await chooseInPair(studentIn(students, 'B'), 'A');
  await waitForPainting(studentIn(students, 'A'), ({ cellMerge }) => cellMerge.pair.stage === 'settled');
  await cueMove(instructor, 'vote-rule');
  await vote(students, [1, 1, 0]);
  return extras;
}

async function playUntilNextLesson(instructor: Instructor, students: Student[], url: string, room: Room) {
  await playUntilRuleVote(instructor, students);
  await cueMove(instructor, 'auto-merge');
  await waitForRound(instructor, ({ cellMerge }) => cellMerge.boards[0].cellsLeft === 0);
  await compare(instructor);
  await cueMove(instructor, 'vote-seats');
  await vote(students, [0, 0, 2]);
  const next = { lesson: NEXT_LESSON, ref: randomUUID() };
  await post(`${url}/api/classrooms/${room.code}/lesson`, next, room.secret);
  await instructor.waitFor('slide', ({ slide }) => slide?.lesson.id === NEXT_LESSON);
  await instructor.advanceTo('question');
  await vote(students, [1, 0, 1, 2]);
}

const tokensOf = (students: Student[]) => students.map(({ token }) => token);

export const SCENARIOS: Record<string, Scenario> = {
  /** The wall is in German. After the first round, time is paused, and two students have switched their nodes off. */
  'drop-out': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.cue({ kind: 'language', language: 'de' });
      await playFirstRound(instructor, students);
      await instructor.commandAll({ kind: 'hold', held: true });
      await cueMove(instructor, 'drop-out');
      await waitForRound(instructor, ({ phase }) => phase === 'drop-out');
      for (const student of students.slice(0, 2)) await student.send('switch-node', { isOn: false });
    },
  },
  /** In the third round, the painter of side A has chosen her own version of a cell. Her rival has not chosen. */
  'pair-choice': { form: FIRST_ROUND, signal: 'SIGKILL', play: playUntilOneRivalHasChosen },
  /** The rival has agreed. Two students have voted for the last painter, and one for the first. */
  'rule-vote': { form: FIRST_ROUND, signal: 'SIGKILL', play: playUntilRuleVote },
  /** The live class is over, and four students have voted in the lesson that follows it. */
  'next-lesson': {
    form: FIRST_ROUND,
    signal: 'SIGTERM',
    async play(instructor, students, url, room) {
      await playUntilNextLesson(instructor, students, url, room);
      return readStories(url, room, tokensOf(students));
    },
  },
  /** The class has ended after that lesson's result. */
  story: {
    form: FIRST_ROUND,
    signal: 'SIGTERM',
    async play(instructor, students, url, room) {
      await playUntilNextLesson(instructor, students, url, room);
      await instructor.commandAll(FAST);
      await instructor.advanceTo('result');
      await instructor.commandAll({ kind: 'end' });
      await instructor.waitFor('ending');
      return readStories(url, room, tokensOf(students));
    },
  },
  /** Last write wins through five relays. Both sides have painted during the partition. */
  'large-class': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students, url, room) {
      const others: Student[] = [];
      while (students.length + others.length < LARGE_CLASS)
        others.push(await new Student(url, room.code).join(`Student ${others.length + 1}`));
      await cueMove(instructor, 'remove-bots');
      await instructor.cue({ kind: 'ready-setup', setup: 'split-brain' });
      await waitForRound(instructor, ({ phase }) => phase === 'warm-up');
      await cueMove(instructor, 'predict');
      await voteAndCut(instructor, students);
      await paintOnBothSides(instructor, students, CELLS_OF_A.slice(0, 2), CELLS_OF_B.slice(0, 2));
      for (const student of others) student.close();
    },
  },
};
