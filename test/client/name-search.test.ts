import { expect, test } from 'vitest';
import { nameSearch } from '#shared/classroom/name-search.ts';

const STUDENTS = [
  { name: 'Ben O’Brien', studentId: 'BO-0042' },
  { name: 'José Núñez', studentId: 'nunez@uni.example' },
  { name: 'Jörg Müller' },
  { name: '张 小明', studentId: '７００１' },
  { name: '🦊' },
];

test.each([
  ["O'Brien", 'Ben O’Brien'],
  ['brien', 'Ben O’Brien'],
  ['bo-00', 'Ben O’Brien'],
  ['Jose', 'José Núñez'],
  ['nunez, jo', 'José Núñez'],
  ['@uni', 'José Núñez'],
  ['Mueller', 'Jörg Müller'],
  ['muller ', 'Jörg Müller'],
  ['张小', '张 小明'],
  ['7001', '张 小明'],
  ['🦊', '🦊'],
])('a search for %s finds only %s', (query, name) => {
  expect(STUDENTS.filter(nameSearch(query))).toMatchObject([{ name }]);
});

test('an empty search finds everybody, and a sign that nobody has finds nobody', () => {
  expect(STUDENTS.filter(nameSearch(' '))).toEqual(STUDENTS);
  for (const sign of ['?', '#']) expect(STUDENTS.filter(nameSearch(sign))).toEqual([]);
});
