import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import {
  CLASS_COURSE_IDS,
  classMinutes,
  CORE_CLASSES,
  COURSES,
  OPENING_ROUNDS,
  REGIONS_ROUND,
  SEMESTER,
} from '#shared/lessons/courses.ts';
import { english } from '#shared/lessons/english/index.ts';
import { LESSONS } from '#shared/lessons/index.ts';
import { courseTitle, homeworkOfWeek, liveRoundTitle } from '#shared/lessons/titles.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { BUILT_IN, check } from './support.ts';

const read = (name: string) => readFileSync(path.join(import.meta.dirname, '../../docs', name), 'utf8');
const lessonsPage = read('teaching/lessons.md');
const claimsPage = read('reference/claims.md');
const titleOf = (id: string) => english[id]?.title ?? '';
const titlesOf = (ids: readonly string[]) => ids.map(titleOf).join(' · ');
const lessonOf = (id: string) => LESSONS.find((lesson) => lesson.id === id);
const cellsOf = (line: string) =>
  line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());

describe('docs/teaching/lessons.md', () => {
  test('has the three classes with their parts and minutes', () => {
    for (const [index, ids] of CORE_CLASSES.entries()) {
      const round = OPENING_ROUNDS[index];
      const page = ['live-class', 'reads', 'shop'][index];
      const lessons = ids.map((id) =>
        afterLiveRound(parseLesson(BUILT_IN.find((lesson) => lesson.id === id))),
      );
      const parts = lessons.map(({ id, minutes }) =>
        id === REGIONS_ROUND.replaces
          ? `[Three regions](three-regions.md) (${REGIONS_ROUND.minutes})`
          : `${titleOf(id)} (${minutes})`,
      );
      parts.unshift(`[${liveRoundTitle(round.id)}](${page}.md) (${round.minutes})`);
      const title = courseTitle(CLASS_COURSE_IDS[index]).replace(/^Meeting (\d):/, '$1.');
      const minutes = lessons.reduce(
        (sum, lesson) => sum + (lesson.id === REGIONS_ROUND.replaces ? REGIONS_ROUND : lesson).minutes,
        0,
      );
      expect(lessonsPage).toContain(`| ${title} | ${parts.join(' · ')} | ${classMinutes(round, minutes)} |`);
    }
  });

  test('has every later week with its lessons and their minutes', () => {
    for (const [week, ids] of [...SEMESTER.entries()].slice(CORE_CLASSES.length)) {
      const parts = ids.map((id) => `${titleOf(id)} (${lessonOf(id)?.minutes})`);
      expect(lessonsPage).toContain(`| ${week + 1} | ${parts.join(' · ')} |`);
    }
    expect(SEMESTER.map((_, week) => homeworkOfWeek(week + 1))).not.toContain(undefined);
    expect(homeworkOfWeek(SEMESTER.length + 1)).toBeUndefined();
  });

  test('shows a lesson of one’s own that comes out as it promises', () => {
    const [, shown = ''] = /```json\n(.*?)\n```/s.exec(read('reference/lesson-files.md')) ?? [];
    const { lesson, rehearsal } = check(JSON.parse(shown));
    expect(rehearsal.answer).toBe(lesson.expected);
  });
});

test('docs/reference/claims.md says of each claim which lessons try it, as the lessons do', () => {
  const rows = claimsPage
    .split('\n')
    .map(cellsOf)
    .filter(([name = '']) => /^[A-Z]/.test(name));
  const claimsOf = (id: string) => lessonOf(id)?.claims ?? [];
  const inOrder = [...new Set([...COURSES.semester, ...LESSONS.map(({ id }) => id)])];
  const listed = rows.flatMap(([cell]) => cell.split(', '));
  expect(listed).toEqual([...new Set(listed)]);
  for (const [cell, , lessons, remark] of rows) {
    const names = cell.split(', ');
    const trying = inOrder.filter((id) => claimsOf(id).some((name) => names.includes(name)));
    // A true claim has no remark, and names only its first lesson.
    const named = remark === undefined ? trying.slice(0, 1) : trying;
    expect([cell, lessons]).toEqual([cell, titlesOf(named)]);
  }
  expect(inOrder.flatMap(claimsOf).filter((name) => !listed.includes(name))).toEqual([]);
});
