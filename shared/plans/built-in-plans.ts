import { OPENING_ROUNDS, REGIONS_ROUND, SEMESTER, type LiveRound } from '#shared/lessons/courses.ts';
import type { LessonId } from '#shared/lessons/records.ts';
import { isBuiltInPlanId, type BuiltInPlanId } from './ids.ts';
import type { PlanItem, TeachingPlan } from './teaching-plan.ts';

/** The core course. */
export const MEETING_PLAN_IDS = ['class-1', 'class-2', 'class-3'] as const;
export type MeetingId = (typeof MEETING_PLAN_IDS)[number];
/** The rest of a semester. */
export const WEEK_PLAN_IDS = ['week-4', 'week-5', 'week-6', 'week-7', 'week-8', 'week-9', 'week-10'] as const;

/** In the order of `SEMESTER`. */
const SEMESTER_PLAN_IDS: readonly BuiltInPlanId[] = [...MEETING_PLAN_IDS, ...WEEK_PLAN_IDS];

const roundItem = (part: LiveRound['id']): PlanItem => ({ id: part, kind: 'round', part });
const lessonItem = (part: LessonId): PlanItem => ({ id: part, kind: 'lesson', part });

/** Its title is empty, so that `planTitle` words it in the page's language. */
export function builtInPlan(id: BuiltInPlanId): TeachingPlan {
  return { version: 1, id, title: '', items: itemsOf(id) };
}

export function findBuiltInPlan(id: unknown): TeachingPlan | null {
  return isBuiltInPlanId(id) ? builtInPlan(id) : null;
}

/** The week of the semester, from 1, of a built-in plan or of its copy. Null for any other plan. */
export function weekOf({ id, basedOn }: Pick<TeachingPlan, 'id' | 'basedOn'>): number | null {
  const index = SEMESTER_PLAN_IDS.findIndex((known) => known === (basedOn ?? id));
  return index < 0 ? null : index + 1;
}

/** The plan of the next meeting. The core course is complete by itself, so its last meeting has none. */
export function successorOf(plan: TeachingPlan): TeachingPlan | null {
  const week = weekOf(plan);
  return week === null || week === MEETING_PLAN_IDS.length ? null : findBuiltInPlan(SEMESTER_PLAN_IDS[week]);
}

/** The built-in plans that a class is expected to have had before this one, oldest first. */
export function plansBefore(plan: TeachingPlan): TeachingPlan[] {
  return SEMESTER_PLAN_IDS.slice(0, (weekOf(plan) ?? 1) - 1).map(builtInPlan);
}

function itemsOf(id: BuiltInPlanId): PlanItem[] {
  if (id === 'demo') return [roundItem('live-class')];
  if (id === 'lecture')
    return [
      roundItem('live-class'),
      { id: 'who-can-write', kind: 'case', skill: 'who-can-write', level: 1 },
      lessonItem('37-nobody-has-both'),
      { id: 'slides', kind: 'pause', title: '', minutes: 15 },
    ];
  const index = SEMESTER_PLAN_IDS.indexOf(id);
  const opening = OPENING_ROUNDS[index];
  const lessons = (SEMESTER[index] ?? []).map((lesson) =>
    lesson === REGIONS_ROUND.replaces ? roundItem(REGIONS_ROUND.id) : lessonItem(lesson),
  );
  return opening === undefined ? lessons : [roundItem(opening.id), ...lessons];
}

/** From 1. Null unless the plan is a meeting of the core course, under its own title. */
export function meetingNumberOf({ id, title }: Pick<TeachingPlan, 'id' | 'title'>): number | null {
  const index = MEETING_PLAN_IDS.findIndex((known) => known === id);
  return index < 0 || title !== '' ? null : index + 1;
}
