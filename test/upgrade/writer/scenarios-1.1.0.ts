import { FAST, healAndReveal, paintOnBothSides, waitForPainting } from '../canvas-client.ts';
import { CUT, studentIn, type Instructor, type Student } from '../client.ts';
import { endWhatIf, tryWhatIf } from '../what-if-client.ts';
import type { Scenario } from './classes.ts';
import { FIRST_ROUND, playFirstRound, voteAndCut } from './scenarios-0.5.0.ts';
import { SCENARIOS as SCENARIOS_1_0_0 } from './scenarios-1.0.0.ts';

async function paintInWhatIf(instructor: Instructor, students: Student[]) {
  await playFirstRound(instructor, students);
  await tryWhatIf(instructor, 'equal-sides');
  await voteAndCut(instructor, students);
  await paintOnBothSides(instructor, students, [1], [2]);
}

export const SCENARIOS: Record<string, Scenario> = {
  /** After the first round, the class plays it again with two sides of the same size. Both have tried to paint. */
  'what-if': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await paintInWhatIf(instructor, students);
      return { date: Date.now() };
    },
  },
  /** That what-if has been revealed, and the class is back at the first round's result. */
  'after-what-if': {
    form: FIRST_ROUND,
    signal: 'SIGKILL',
    async play(instructor, students) {
      await paintInWhatIf(instructor, students);
      await healAndReveal(instructor);
      const result = await endWhatIf(instructor);
      const { earlierPicture } = await waitForPainting(students[0], (own) => own.earlierPicture);
      return { date: Date.now(), result, earlierPicture };
    },
  },
  /** The primary is cut off, and another has been promoted. Each has confirmed a write of the same value. */
  failover: {
    form: {
      system: 'primary-replica',
      nodes: 7,
      seed: 1,
      knobs: { mode: 'asynchronous', failover: 'automatic', failoverAfter: 2000 },
    },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.commandAll(FAST);
      await instructor.letTimePass(6000);
      await instructor.commandAll(CUT);
      await instructor.letTimePass(10_000);
      for (const group of ['A', 'B'])
        await studentIn(students, group).operate({ kind: 'write', key: 'colour', value: 'blue' });
      // Until a checkpoint holds the witness of both writes.
      await instructor.letTimePass(20_000);
      return { date: Date.now() };
    },
  },
  /** As in 1.0.0, but the rounds have their layouts. */
  'after-rounds': SCENARIOS_1_0_0['after-rounds'],
};
