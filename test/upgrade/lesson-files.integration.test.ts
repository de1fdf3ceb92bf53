import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startApp } from '../support/app.ts';
import { get, Instructor, openRoom } from './client.ts';
import { FIXTURES, readJson } from './stored-classes.ts';

const downloads = readdirSync(path.join(FIXTURES, 'lessons')).map((file) =>
  readJson(FIXTURES, 'lessons', file),
);

async function open(url: string, lesson: object): Promise<Instructor> {
  const instructor = new Instructor(url, await openRoom(url, { lesson }));
  onTestFinished(() => instructor.close());
  return instructor;
}

test('every lesson id of version 0.2.0 still names a lesson', async () => {
  const { url } = await startApp();
  const { lessons } = await (await get(`${url}/api/lessons`)).json();
  expect(downloads).toHaveLength(30);
  expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining(downloads.map(({ id }) => id)));
});

test('every lesson file downloaded from version 0.2.0 opens a class with its own words', async () => {
  const { url } = await startApp();
  for (const file of downloads) {
    const instructor = await open(url, file);
    expect((await instructor.waitFor('lesson')).lesson).toMatchObject({ id: file.id, words: file.words });
    await instructor.commandAll({ kind: 'end' });
  }
});

test('a teacher’s lesson file for version 0.2.0 plays to its grade', async () => {
  const { url } = await startApp();
  const instructor = await open(url, readJson(FIXTURES, 'teacher-lesson.json'));
  await instructor.commandAll({ kind: 'pace', perMille: 10_000 });
  await instructor.playThrough('grade');
  const { question } = await instructor.waitFor('question', ({ question }) => question?.is === 'graded');
  expect(question.right).toEqual([0, 1, 0]);
});
