import { expect, test } from 'vitest';
import { isSameStudent, relatedRecords } from '#client/src/features/erase-student/records.ts';

const RECORDS = [
  { person: 'chosen', name: 'Ada', studentId: '0042', row: 0 },
  { person: 'classmate', name: 'Ben', studentId: '43', row: 1 },
  { person: 'contradicting answers', name: 'Ada', studentId: '0042', row: 2 },
  { person: 'namesake', name: 'ada', studentId: '44', row: 3 },
  { person: 'second phone', name: 'Ada L.', studentId: '42', row: 0 },
  { person: 'name alone', name: 'Ada', row: 0 },
  { person: 'combined', name: 'Badger', row: 0, combinedInto: 'chosen' },
  { person: 'no ID either', name: 'Cleo', row: 4 },
].map((record) => ({ ...record, answers: 1, hasLeft: true }));

test('records that may be the student’s are listed, and only those that were combined or have their row and ID are ticked', () => {
  const [chosen] = RECORDS;
  expect(relatedRecords(chosen, RECORDS).map((one) => [one.person, isSameStudent(chosen, one)])).toEqual([
    ['chosen', true],
    ['second phone', true],
    ['name alone', false],
    ['combined', true],
    ['contradicting answers', false],
    ['namesake', false],
  ]);
});

test.each([
  ['Ben O’Brien', "ben o'brien"],
  ['José Núñez', 'Nunez, Jose'],
  ['🦊', '🦊'],
])('erasing %s offers the record of %s, and no classmate', (name, other) => {
  const records = [name, other, 'Ben', 'José Díaz', '🐻'].map((text, row) => ({
    person: `p${row}`,
    name: text,
    row,
    answers: 1,
    hasLeft: true,
  }));
  expect(relatedRecords(records[0], records)).toEqual(records.slice(0, 2));
});
