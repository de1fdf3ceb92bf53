import { NOTED_LESSON } from '../../support/noted-lesson.ts';
import { FAST } from '../canvas-client.ts';
import { CUT, HEAL, studentIn } from '../client.ts';
import {
  healAndRevealBoard,
  moveRound,
  requestIn,
  revealBoard,
  startBoard,
  waitForOwn,
} from '../round-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND, vote } from './scenarios-0.5.0.ts';
import { SCENARIOS as SCENARIOS_0_10_0 } from './scenarios-0.10.0.ts';

const { slides } = NOTED_LESSON.words;
/** A teacher's lesson file with an explanation and a question for students on every slide, and a result's reason. */
export const EXPLAINED_LESSON = {
  ...NOTED_LESSON,
  words: {
    ...NOTED_LESSON.words,
    slides: { ...slides, result: { ...slides.result, reason: 'Green never crossed the partition.' } },
  },
};

export const SCENARIOS: Record<string, Scenario> = {
  /** Three students have voted in that lesson. */
  'explained-lesson': {
    form: { lesson: EXPLAINED_LESSON },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.advanceTo('question');
      await vote(students, [0, 1, 0]);
      return { date: Date.now(), explanation: instructor.latest['slide'].notes.explanation };
    },
  },
  /** The teacher has chosen German in a lesson's lobby. */
  'chosen-language': {
    form: { lesson: '05-both-said-yes' },
    signal: 'SIGKILL',
    async play(instructor) {
      const { notes } = await instructor.waitFor('slide', (sent) => sent.notes !== null);
      await instructor.cue({ kind: 'lesson-language', act: notes.act, language: 'de' });
      await instructor.waitFor('slide', ({ slide }) => slide.lesson.language === 'de');
      return { date: Date.now() };
    },
  },
  /** The reads round has been revealed. A student had read their own copy once a second, from the cut on. */
  'lagging-read': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await startBoard(instructor, 'reads');
      await moveRound(instructor, 'warm-up');
      await instructor.letTimePass(6000);
      // At the usual speed, so that one of the reads closely follows the first bid that the copy misses.
      await instructor.commandAll({ kind: 'pace', perMille: 1000 });
      await instructor.commandAll(CUT);
      const reader = studentIn(students, 'A');
      for (let number = 1; number <= 8; number++) {
        await requestIn(reader, 'paint', () => ({ kind: 'read', stage: 'cut', choice: 'own', number }));
        await instructor.letTimePass(1000);
      }
      await instructor.commandAll(HEAL);
      await instructor.commandAll(FAST);
      await revealBoard(instructor);
      const { result } = await waitForOwn(reader, 'reads', (own) => own.result);
      return { date: Date.now(), result };
    },
  },
  /** Free play has been revealed. A setting of Redis had refused a write, and its rule names that setting. */
  'rule-option': {
    form: {
      system: 'redis-cluster',
      nodes: 7,
      seed: 1,
      knobs: { minReplicasToWrite: 1, nodeTimeout: 300_000 },
    },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.commandAll(FAST);
      await instructor.letTimePass(6000);
      await instructor.commandAll(CUT);
      // Until the master has given up on its replica.
      await instructor.letTimePass(15_000);
      const writers = ['A', 'B'].map((group) => studentIn(students, group));
      for (const writer of writers) await writer.operate({ kind: 'write', key: 'colour', value: 'blue' });
      await healAndRevealBoard(instructor, 'plain');
      const own = await Promise.all(writers.map((one) => waitForOwn(one, 'plain', ({ reasons }) => reasons)));
      return { date: Date.now(), own };
    },
  },
  /** As in 0.10.0, but the goal has a `solution`. */
  'replaced-prediction': SCENARIOS_0_10_0['replaced-prediction'],
  'after-rounds': SCENARIOS_0_10_0['after-rounds'],
};
