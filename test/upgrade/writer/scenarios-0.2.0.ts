import { setTimeout as sleep } from 'node:timers/promises';
import type { Instructor, Student } from '../client.ts';
import { fixturesOf, readJson } from '../fixtures.ts';
import type { Scenario } from './classes.ts';

const write = (key: string, value: string) => ({ kind: 'write', key, value });

/** Plays the lesson's remaining points, up to and including the one of this kind. This release has no slides. */
async function playThrough(instructor: Instructor, kind: 'ask' | 'during' | 'after'): Promise<void> {
  const { lesson } = await instructor.waitFor('lesson', ({ lesson }) => lesson?.done === null);
  const last = lesson.points.findIndex((point) => point.kind === kind);
  for (let point = lesson.point + 1; point <= last; point++) {
    await instructor.cue({ kind: 'point', point });
    await instructor.waitFor('lesson', ({ lesson }) => lesson.point === point && lesson.done === null);
  }
}

async function askAndVote(instructor: Instructor, students: Student[], votes: number[]) {
  for (const student of students)
    student.socket.on('card', ({ request }) => request !== null && void student.operate(request));
  await playThrough(instructor, 'ask');
  for (const [i, choice] of votes.entries()) await students[i].vote(choice);
}

export const SCENARIOS: Record<string, Scenario> = {
  'several-acts': {
    form: { system: 'etcd', nodes: 7, groups: 2, seed: 7 },
    signal: 'SIGTERM',
    async play(instructor: Instructor, students: Student[]) {
      await students[0].operate(write('colour', 'red'));
      const choices = [
        { text: 'Yes', when: { ops: { kind: 'write', key: 'size', class: 'ok' } } },
        { text: 'No', when: { ops: { kind: 'write', key: 'size', class: 'ok' }, count: 0 } },
      ];
      await instructor.cue({ kind: 'ask', question: { text: 'Will the next write succeed?', choices } });
      for (const [i, student] of students.entries()) await student.vote(i % 2);
      await instructor.cue({ kind: 'close' });
      await students[1].operate(write('size', 'large'));
      await sleep(1500);
      await instructor.cue({ kind: 'grade' });
      const acts = [
        { overflow: 'grow', forms: [{ system: 'dynamo', workload: 'cart', nodes: 4, groups: 2 }] },
        {
          overflow: 'share',
          forms: ['cassandra', 'mongodb'].map((system) => ({ system, nodes: 3, groups: 2 })),
        },
      ];
      for (const [i, act] of acts.entries()) {
        await instructor.cue({ kind: 'act', ...act });
        for (const student of students) await student.waitFor('part', (part) => part.act === i + 2);
        await instructor.commandAll({ kind: 'isolate', node: 'n3' });
        const request = i === 0 ? { kind: 'add', key: 'cart', value: 'apples' } : write('colour', 'blue');
        for (const student of students) await student.operate(request);
        await sleep(1500);
      }
    },
  },
  'mid-vote': {
    form: { lesson: '01-who-may-write' },
    signal: 'SIGKILL',
    play: (instructor: Instructor, students: Student[]) => askAndVote(instructor, students, [0, 1, 2, 1]),
  },
  'card-waiting': {
    form: { lesson: '05-both-said-yes' },
    signal: 'SIGKILL',
    async play(instructor: Instructor, students: Student[]) {
      await askAndVote(instructor, students, [3, 0, 1, 3, 2, 3, 0]);
      for (const student of students) student.socket.off('card');
      await instructor.cue({ kind: 'point', point: 2 });
      await instructor.waitFor('lesson', ({ lesson }) => lesson.waitsFor.length > 0);
    },
  },
  'before-grading': {
    form: { lesson: '05-both-said-yes' },
    signal: 'SIGTERM',
    async play(instructor: Instructor, students: Student[]) {
      await askAndVote(instructor, students, [3, 0, 1, 3, 2, 3, 0]);
      await playThrough(instructor, 'after');
    },
  },
  'teacher-lesson': {
    form: { lesson: readJson(fixturesOf('0.2.0'), 'teacher-lesson.json') },
    signal: 'SIGTERM',
    async play(instructor: Instructor, students: Student[]) {
      await askAndVote(instructor, students, [1, 0, 1, 2, 1, 1]);
      await playThrough(instructor, 'during');
    },
  },
};
