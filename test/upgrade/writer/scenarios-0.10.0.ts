import { randomUUID } from 'node:crypto';
import { LESSON_WITH_FRENCH } from '../../support/short-lesson.ts';
import { FAST } from '../canvas-client.ts';
import { CUT, post, studentIn, type Instructor, type Room } from '../client.ts';
import { healAndRevealBoard, waitForOwn, waitForPhase } from '../round-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND, vote } from './scenarios-0.5.0.ts';
import { SCENARIOS as SCENARIOS_0_9_0 } from './scenarios-0.9.0.ts';

/** The guide's question, as a console sends it. */
const WHO_CAN_WRITE = {
  text: 'During the partition, which writes will be confirmed?',
  choices: ['Only those on A', 'Only those on B', 'Those on both sides', 'None'].map((text) => ({ text })),
  topic: { kind: 'writes' },
  phrases: {
    text: [{ key: 'ask.writes' }],
    choices: [
      { key: 'choice.only', values: { side: 'A' } },
      { key: 'choice.only', values: { side: 'B' } },
      { key: 'choice.both' },
      { key: 'choice.neither' },
    ],
  },
};

async function startLesson(instructor: Instructor, url: string, { code, secret }: Room, body) {
  await post(`${url}/api/classrooms/${code}/lesson`, { ...body, ref: randomUUID() }, secret);
  await instructor.waitFor('slide', ({ slide }) => slide?.lesson.id === body.lesson);
  await instructor.commandAll(FAST);
}

export const SCENARIOS: Record<string, Scenario> = {
  /** A lesson in Chinese is graded, and four of seven students have voted in the next, which is in German. */
  'translated-lesson': {
    form: { lesson: '01-who-may-write', language: 'zh-Hans' },
    signal: 'SIGKILL',
    async play(instructor, students, url, room) {
      await instructor.commandAll(FAST);
      await instructor.advanceTo('question');
      await vote(students, [1, 0, 1, 2, 1, 1]);
      await instructor.advanceTo('result');
      await startLesson(instructor, url, room, { lesson: '05-both-said-yes', language: 'de' });
      await instructor.advanceTo('question');
      await vote(students, [3, 0, 1, 3]);
      return { date: Date.now() };
    },
  },
  /** Three students have voted in a teacher's lesson file, which runs in its own partial translation. */
  'own-translation': {
    form: { lesson: LESSON_WITH_FRENCH, language: 'fr' },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.advanceTo('question');
      await vote(students, [0, 1, 0]);
      return { date: Date.now(), file: LESSON_WITH_FRENCH };
    },
  },
  /** Two students have answered the prediction that a goal replaces. */
  'replaced-prediction': {
    form: { system: 'etcd', nodes: 7, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students, url, room) {
      await startLesson(instructor, url, room, { lesson: '34-quorums-by-hand', afterLiveRound: true });
      do await instructor.nextSlide();
      while (instructor.latest['slide'].slide.section !== 'predict');
      await vote(students, [2, 0]);
      return { date: Date.now() };
    },
  },
  /** The shop waits in its lobby, on a Spanish wall without animations. */
  lobby: {
    form: { ...FIRST_ROUND, language: 'es' },
    signal: 'SIGKILL',
    async play(instructor) {
      await instructor.cue({ kind: 'motion', skipped: true });
      await instructor.cue({ kind: 'ready-setup', setup: 'shop', lobby: true });
      await waitForPhase(instructor, 'shop', 'lobby');
      return { date: Date.now() };
    },
  },
  /** Free play has been revealed, and the guide's question graded. The minority's write had failed. */
  'guide-question': {
    form: { system: 'etcd', nodes: 7, seed: 1 },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.commandAll(FAST);
      await instructor.letTimePass(6000);
      await instructor.commandAll(CUT);
      await instructor.letTimePass(10_000);
      await instructor.cue({ kind: 'ask', question: WHO_CAN_WRITE });
      await vote(students, [0, 1, 2]);
      await instructor.cue({ kind: 'close' });
      for (const group of ['A', 'B'])
        await studentIn(students, group).operate({ kind: 'write', key: 'colour', value: group });
      await healAndRevealBoard(instructor, 'plain');
      const writers = ['A', 'B'].map((group) => studentIn(students, group));
      const own = await Promise.all(writers.map((one) => waitForOwn(one, 'plain', ({ reasons }) => reasons)));
      const { requests } = await writers[0].send('journey', { isOwnOnly: true });
      return { date: Date.now(), own, requests };
    },
  },
  /** As in 0.9.0, but the rounds have their senders, and the reasons their rules. */
  'after-rounds': SCENARIOS_0_9_0['after-rounds'],
};
