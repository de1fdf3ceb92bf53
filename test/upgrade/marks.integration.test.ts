import path from 'node:path';
import { expect, test } from 'vitest';
import { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { marksOf } from '#server/classrooms/views/marks/table-view.ts';
import { listFixtures, readFixture } from '../support/fixture-files.ts';
import { Medium, openMemoryStore } from '../teaching/memory-store.ts';
import { fixturesOf, readJson } from './fixtures.ts';

const RELEASE = fixturesOf('1.2.0');
const FILES = listFixtures(RELEASE);
const CLASSES = ['folder/after-rounds', 'folder/earlier-goal', 'folder/open-case', 'mid-course'];

/** What that release's "Right answers" made of the gradebook that it saved with the class. */
function releasedGrades({ questions, students }) {
  const counted = questions.flatMap(({ isSuperseded }, position) => (isSuperseded ? [] : position));
  return students.map(({ name, studentId, marks }) => {
    const total = counted.filter((position) => marks[position]?.final).length;
    return { name, studentId, total, outOf: counted.length, checks: [] };
  });
}

test.each(CLASSES)('%s of release 1.2.0 fills the grades that it filled then', async (name) => {
  const own = FILES.filter((file) => file.startsWith(path.normalize(name) + path.sep));
  const people = own.find((file) => file.endsWith('.people.json'));
  const saved = readJson(RELEASE, name, 'class.json');
  const id = path.basename(people, '.people.json');
  const medium = new Medium();
  medium.sides.set(id, readFixture(path.join(RELEASE, people)).toString());

  const { rows, outOf } = marksOf(await StoredClassroom.load(openMemoryStore(medium), id));
  expect(outOf).toBeGreaterThan(0);
  expect(
    rows.map(({ name, studentId, total, checks }) => ({ name, studentId, total, outOf, checks })),
  ).toEqual(releasedGrades(saved.gradebook));
});
