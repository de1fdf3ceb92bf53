import { FAST } from '../canvas-client.ts';
import { CUT, HEAL, Student, studentIn, type Instructor } from '../client.ts';
import { cutLinks } from '../regions-client.ts';
import {
  cutBoard,
  healAndRevealBoard,
  moveRound,
  requestIn,
  revealBoard,
  startBoard,
  waitForOwn,
} from '../round-client.ts';
import { readJourneys } from '../story-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND, vote } from './scenarios-0.5.0.ts';
import { SCENARIOS as SCENARIOS_0_8_0 } from './scenarios-0.8.0.ts';

const FREE_PLAY = { system: 'last-write-wins', nodes: 7, seed: 1 };
const GROUPS = ['A', 'B', 'C'];
const choicesOf = (...texts: string[]) => texts.map((text) => ({ text }));
const POLL = { text: 'Which matters more?', choices: choicesOf('Consistency', 'Availability') };
const WHO_IS_SERVED = {
  text: 'The link A–B is cut. Which groups can write?',
  choices: choicesOf('Every group', 'All except A', 'All except B', 'All except C', 'Fewer'),
  topic: { kind: 'served', groups: GROUPS },
};

const write = (value: string) => ({ kind: 'write', key: 'colour', value });
const READ = { kind: 'read', key: 'colour' };

const waitForContent = async (instructor: Instructor, matches: (content, phase: string) => unknown) =>
  (await instructor.waitFor('round', ({ round }) => Boolean(matches(round.content, round.phase)))).round
    .content;

export const SCENARIOS: Record<string, Scenario> = {
  /** During a poll, Ada has voted and come back on a new phone, a second Grace has joined, and Zoë was renamed. */
  returning: {
    form: { ...FREE_PLAY, nodes: 8 },
    signal: 'SIGKILL',
    async play(instructor, students, url, { code }) {
      await instructor.cue({ kind: 'ask', question: POLL });
      await vote(students, [0, 1, 1]);
      students[0].close();
      students[0] = await new Student(url, code).join('Ada', { returning: true });
      students.push(await new Student(url, code).join('Grace', { returning: false }));
      await students[7].vote(0);
      const { node } = students[2];
      await instructor.send('people', { kind: 'rename', node, name: 'Zoë K.', isFixed: true });
      return { date: Date.now() };
    },
  },
  /** Free play has been revealed without a cut. A slow link had made a read stale. */
  'slow-link': {
    form: FREE_PLAY,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.commandAll({ ...CUT, kind: 'link', delay: 5000 });
      await studentIn(students, 'A').operate(write('blue'));
      await instructor.letTimePass(500);
      await studentIn(students, 'B').operate(READ);
      await instructor.commandAll(FAST);
      await instructor.letTimePass(15_000);
      await revealBoard(instructor);
      const own = await waitForOwn(studentIn(students, 'B'), 'plain', ({ reasons }) => reasons);
      return { date: Date.now(), own };
    },
  },
  /** Three groups have predicted who is served if one link is cut, and have compared systems after the reveal. */
  'partial-partition': {
    form: FREE_PLAY,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.cue({ kind: 'groups', count: 3 });
      for (const student of students) await student.waitFor('part', ({ act }) => act === 2);
      await instructor.commandAll(FAST);
      await cutLinks(instructor, ['AB']);
      await instructor.cue({ kind: 'ask', question: WHO_IS_SERVED });
      await vote(students, [0, 2, 0]);
      await instructor.cue({ kind: 'close' });
      for (const request of [write, () => READ]) {
        for (const group of GROUPS) {
          await studentIn(students, group).operate(request(group));
          await instructor.letTimePass(2000);
        }
      }
      await healAndRevealBoard(instructor, 'plain');
      await moveRound(instructor, 'compare');
      const { verdicts } = await waitForContent(
        instructor,
        (content, phase) => phase === 'compare' && content.verdicts,
      );
      return { date: Date.now(), verdicts };
    },
  },
  /** The reads round has been revealed. A student of the minority had asked a majority just before the heal. */
  'late-read': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await startBoard(instructor, 'reads');
      await moveRound(instructor, 'warm-up');
      await cutBoard(instructor, 'reads');
      // Slowly, so that the read cannot time out before the heal.
      await instructor.commandAll({ kind: 'pace', perMille: 250 });
      const reader = studentIn(students, 'A');
      await requestIn(reader, 'paint', () => ({ kind: 'read', stage: 'cut', choice: 'majority', number: 1 }));
      await instructor.letTimePass(100);
      await instructor.commandAll(HEAL);
      await instructor.commandAll(FAST);
      await revealBoard(instructor);
      const { result } = await waitForOwn(reader, 'reads', (own) => own.result);
      return { date: Date.now(), result };
    },
  },
  /** As in 0.8.0, with the slow motions that the link to the student's story offers. */
  'after-rounds': {
    ...SCENARIOS_0_8_0['after-rounds'],
    async play(instructor, students, url, room) {
      const played = await SCENARIOS_0_8_0['after-rounds'].play(instructor, students, url, room);
      return { ...played, journeys: await readJourneys(url, { ...room, ...played }) };
    },
  },
};
