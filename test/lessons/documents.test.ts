import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { COURSES, SEMESTER } from '../../shared/lessons/courses.ts';
import { homework } from '../../shared/lessons/english/homework.ts';
import { english } from '../../shared/lessons/english/index.ts';
import { LESSONS } from '../../shared/lessons/index.ts';
import { check } from './support.ts';

const read = (name: string) => readFileSync(path.join(import.meta.dirname, '../../docs', name), 'utf8');
const lessonsPage = read('teaching/lessons.md');
const claimsPage = read('teaching/claims.md');
const numberOf = (id: string) => Number.parseInt(id, 10);
const titleOf = (id: string) => english[id]?.title ?? '';
/** A lesson as the start page calls it: "2 Choosing a cluster size". */
const nameOf = (id: string) => `${numberOf(id)} ${titleOf(id)}`;
const cellsOf = (line: string) =>
  line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());

describe('docs/teaching/lessons.md', () => {
  test('has every lesson with its number, title and minutes', () => {
    const rows = lessonsPage.split('\n').map((line) => cellsOf(line).slice(0, 3).join(' | '));
    for (const { id, minutes } of LESSONS) {
      expect(rows).toContain(`${numberOf(id)} | ${titleOf(id)} | ${minutes}`);
    }
  });

  test('has every lesson once in the semester, and calls lessons by their titles', () => {
    const names = LESSONS.map(({ id }) => nameOf(id));
    const [, courses = ''] = /## Three courses\n(.*?)\n## /s.exec(lessonsPage) ?? [];
    const named = (text: string) =>
      [...text.matchAll(/[:·|] (\d+ [^·|\n]+?)(?= ·| \||\.$)/gm)].map(([, name = '']) => name);
    const semester = named(courses.slice(courses.indexOf('| Week')));
    expect(semester.toSorted()).toEqual(names.toSorted());
    expect(named(courses).filter((name) => !names.includes(name))).toEqual([]);
  });

  test('has the courses that the start page has', () => {
    const [, evening = ''] = /\*\*One evening\*\*[^:]*: (.*)\n/.exec(lessonsPage) ?? [];
    const [, seminar = ''] = /\*\*A seminar\*\*[^:]*: (.*)\n/.exec(lessonsPage) ?? [];
    const numbersIn = (text: string) =>
      [...text.matchAll(/(?:^|· )(\d+) /g)].map(([, number]) => Number(number));
    expect(numbersIn(evening)).toEqual(COURSES.evening);
    expect(numbersIn(seminar)).toEqual(COURSES.seminar);
    const weeks = lessonsPage
      .split('\n')
      .map(cellsOf)
      .filter((cells) => cells.length === 3 && /^\d+$/.test(cells[0] ?? ''));
    expect(weeks.map(([, lessons = '']) => numbersIn(lessons))).toEqual(SEMESTER);
    // The page links to what the sentence names.
    expect(weeks.map(([, , text = '']) => text.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1'))).toEqual(homework);
  });

  test('shows a lesson of one’s own that comes out as it promises', () => {
    const [, shown = ''] = /```json\n(.*?)\n```/s.exec(read('reference/lesson-files.md')) ?? [];
    const { lesson, rehearsal } = check(JSON.parse(shown));
    expect(rehearsal.answer).toBe(lesson.expected);
  });
});

test('docs/teaching/claims.md says of each claim which lessons try it, as the lessons do', () => {
  const rows = claimsPage
    .split('\n')
    .map(cellsOf)
    .filter(([name = '']) => /^[A-Z]/.test(name));
  const onPage = Object.fromEntries(rows.map(([name = '', , , lessons = '']) => [name, lessons]));
  const tried: Record<string, number[]> = {};
  for (const { id, claims = [] } of LESSONS)
    for (const name of claims) (tried[name] ??= []).push(numberOf(id));
  expect(rows).toHaveLength(Object.keys(onPage).length);
  for (const [name, lessons] of Object.entries(onPage)) {
    expect([name, lessons]).toEqual([name, (tried[name] ?? []).join(', ')]);
  }
  expect(Object.keys(tried).filter((name) => !(name in onPage))).toEqual([]);
});
