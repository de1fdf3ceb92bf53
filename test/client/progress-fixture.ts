import { classRowsOf } from '#server/classrooms/state/plan/records.ts';
import { builtInPlan } from '#shared/plans/built-in-plans.ts';
import type { RowState } from '#shared/plans/class-rows.ts';
import { meetingOfPart } from '#shared/plans/core-course.ts';
import { hasHad, partOf, rowsOf } from '#shared/plans/rows.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { CLASS_ID } from './story-fixture.ts';

/** `states`: of the first rows. The others are to come. */
export function rowsWith(teachingPlan: TeachingPlan, states: readonly RowState[], onWall?: string) {
  const records = rowsOf(teachingPlan).flatMap(({ id }, index) => {
    const state = states[index] ?? 'to-come';
    return state === 'to-come' ? [] : { id, state };
  });
  return classRowsOf({ teachingPlan, records, onWall: { act: onWall } }, 14);
}

/** A class of the core course that has finished meeting 1. It has left out what it was not given before its current part. */
export function progressWith(changes: Partial<ClassProgress> = {}): ClassProgress {
  const {
    given = builtInPlan('class-1').items.map(({ id }) => id),
    current = { part: given.at(-1), isFinished: true },
    teachingPlan = meetingOfPart(current?.part ?? null),
  } = changes;
  const items = teachingPlan === null ? [] : rowsOf(teachingPlan);
  const place = items.findLastIndex((item) => partOf(item) === current?.part);
  const states = items.slice(0, place + 1).map((item, index) => {
    if (index === place) return current.isFinished ? 'done' : 'running';
    return hasHad(given, partOf(item)) ? 'done' : 'left-out';
  });
  return {
    id: CLASS_ID,
    name: 'Databases',
    opened: '2020-01-05T12:00:00.000Z',
    lastTaught: '2020-01-05T12:30:00.000Z',
    lastMeeting: '2020-01-05T12:10:00.000Z',
    students: 14,
    isOver: false,
    teachingPlan,
    rows: teachingPlan === null ? [] : rowsWith(teachingPlan, states, items[place]?.id),
    started: [],
    isPaused: false,
    isInOpeningLobby: false,
    given,
    revealedSetups: [],
    askedSkills: [],
    current: current?.part ? current : null,
    ...changes,
  };
}
