import { randomUUID } from 'node:crypto';
import { post, type Instructor, type Student } from '../client.ts';
import type { Scenario } from './classes.ts';

async function advanceAndVote(instructor: Instructor, students: Student[], votes: number[]) {
  await instructor.advanceTo('question');
  for (const [i, choice] of votes.entries()) await students[i].vote(choice);
}

export const SCENARIOS: Record<string, Scenario> = {
  /** Everybody sells. In round 2, the first student's third decision is open; the other cluster has finished. */
  'box-office': {
    form: { lesson: '31-box-office' },
    signal: 'SIGKILL',
    async play(instructor, students) {
      await instructor.cue({ kind: 'decision-limit', seconds: null });
      const sell = ({ kind }) => (kind === 'merge' ? 'mine' : 'sell');
      for (const student of students) student.chooseOption = sell;
      await advanceAndVote(instructor, students, [3, 0, 1, 3, 2, 3, 0]);
      await instructor.advanceTo('plot');

      const seen = new Set<string>();
      students[0].chooseOption = ({ id }) => (seen.add(id).size < 3 ? 'sell' : null);
      await instructor.advanceTo('round');
      await instructor.waitFor('slide', ({ slide }) => slide.content.clusters[1].share === 1);
    },
  },
  /** One lesson is graded, and four of seven students have voted in the next. */
  'second-lesson': {
    form: { lesson: '01-who-may-write' },
    signal: 'SIGTERM',
    async play(instructor, students, url, { code, secret }) {
      await advanceAndVote(instructor, students, [1, 0, 1, 2, 1, 1]);
      await instructor.advanceTo('result');
      const next = { lesson: '05-both-said-yes', ref: randomUUID() };
      await post(`${url}/api/classrooms/${code}/lesson`, next, secret);
      await instructor.waitFor('slide', ({ slide }) => slide?.lesson.id === '05-both-said-yes');
      await advanceAndVote(instructor, students, [3, 0, 1, 3]);
    },
  },
};
