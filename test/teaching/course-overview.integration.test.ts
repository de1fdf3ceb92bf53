import { expect, test } from 'vitest';
import { daysOf } from '#client/src/features/report/scope/scopes.ts';
import { progressOf } from '#server/classrooms/views/class-progress.ts';
import { gradebookOf } from '#server/classrooms/views/marks/gradebook.ts';
import { upcomingMeeting } from '#shared/lessons/continuation.ts';
import { expectSameCounts, overviewIn } from '../support/overview.ts';
import { teachCourse } from './virtual-course.ts';

test(
  'after the core course, the overview agrees with the gradebook and with each day’s',
  { timeout: 120_000 },
  async () => {
    const room = await teachCourse(6);
    const { stored } = room.classroom;
    const [overview, whole] = [await overviewIn(stored), gradebookOf(stored)];
    expectSameCounts(overview, whole);
    expect(overview.missed).toHaveLength(3);
    expect(overview.meetings.map(({ number, students }) => [number, students])).toEqual([
      [1, 6],
      [2, 5],
      [3, 5],
    ]);
    const tookPart = daysOf(whole.parts).map(
      (day) => gradebookOf(stored, day).students.filter((row) => row.tookPart).length,
    );
    expect(tookPart).toEqual([6, 5, 5]);
    expect(upcomingMeeting(progressOf(stored))).toBeNull();
    expect(room.errors).toEqual([]);
  },
);
