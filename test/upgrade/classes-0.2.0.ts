import path from 'node:path';
import { expect, test } from 'vitest';
import { get, type Client, type Instructor, type Student } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { resumeClass, type Serve } from './resume-class.ts';

const FIXTURES = fixturesOf('0.2.0');
/** Within an hour after the fixtures were written. */
const SAME_DAY = Date.parse('2026-12-25T19:00Z');

/** Tests that the classes which version 0.2.0 left in a store open whole and can be finished. */
export function testClassesOf020(store: 'folder' | 'redis', serve: Serve): void {
  const resume = (name: string) => resumeClass(path.join(FIXTURES, store, name), serve, SAME_DAY);

  async function finishLesson(instructor: Instructor, students: Student[]) {
    await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
    await instructor.advanceTo('result');
    const graded = async (client: Client) =>
      (await client.waitFor('question', ({ question }) => question?.is === 'graded')).question;
    const grades = await Promise.all(students.map(graded));
    return { ...(await graded(instructor)), studentsRight: grades.map(({ isRight }) => isRight) };
  }

  test('a class in its third act keeps its past, and resumes in both clusters', async () => {
    const { url, saved, instructor, students, questions } = await resume('several-acts');
    const { past, clusters } = saved.instructor.classroom;
    const recordings = [...past.flat().map(({ recording }) => recording), ...clusters.map(({ id }) => id)];
    expect(past).toHaveLength(2);
    for (const id of recordings) {
      const [header] = (await (await get(`${url}/api/recordings/${id}`, saved.secret)).text()).split('\n');
      expect(JSON.parse(header)).toMatchObject({ id, engine: 6, version: 3 });
    }

    const acknowledged = ({ clusters }) => clusters.map(({ summary }) => summary?.writes.ok ?? 0);
    const before = acknowledged(saved.instructor.classroom);
    await instructor.commandAll({ kind: 'heal', between: null });
    await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
    await expect
      .poll(
        async () => {
          for (const student of students)
            await student.operate({ kind: 'write', key: 'size', value: 'small' });
          return acknowledged(instructor.latest['classroom']).map((count, i) => count > before[i]);
        },
        { interval: 500, timeout: 60_000 },
      )
      .toEqual([true, true]);

    await instructor.cue({ kind: 'act', forms: [{ system: 'etcd', nodes: 7 }], overflow: 'refuse' });
    for (const student of students) await student.waitFor('part', ({ act }) => act === 4);
    expect(await questions()).toMatchObject([{ right: [1, 0], votes: [{ counts: [4, 3] }] }]);
  });

  test('a lesson killed in mid-vote takes the missing votes and is graded', async () => {
    const { instructor, students } = await resume('mid-vote');
    for (const student of students.slice(4)) await student.vote(1);
    expect(await finishLesson(instructor, students)).toMatchObject({
      counts: [[1, 5, 1, 0]],
      right: [0, 2, 0, 0],
      studentsRight: [false, true, false, true, true, true, true],
    });
  });

  // Version 0.2.0 did not store how far a scene had got, so the rest of it is lost. The rehearsal still grades it.
  test('a lesson killed while a card was waiting keeps its votes and is graded', async () => {
    const { instructor, students } = await resume('card-waiting');
    expect(await finishLesson(instructor, students)).toMatchObject({
      counts: [[2, 1, 1, 3]],
      right: [0, 0, 0, 2],
    });
  });

  test('a lesson stopped after its last scene is graded by what happened before the stop', async () => {
    const { instructor, students } = await resume('before-grading');
    expect(await finishLesson(instructor, students)).toMatchObject({
      counts: [[2, 1, 1, 3]],
      right: [0, 0, 0, 2],
      studentsRight: [true, false, false, true, false, true, false],
    });
  });

  test('a teacher’s own lesson, stopped during the partition, plays its last scene and is graded', async () => {
    const { instructor, students } = await resume('teacher-lesson');
    expect(await finishLesson(instructor, students)).toMatchObject({
      counts: [[1, 4, 1]],
      right: [0, 3, 0],
      why: readJson(FIXTURES, 'teacher-lesson.json').words.explains,
      studentsRight: [true, false, true, false, true, true, null],
    });
  });
}
