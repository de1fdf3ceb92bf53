import { REGIONS_ROUND } from '#shared/lessons/courses.ts';
import { LESSON_RECORDS, type LessonId } from '#shared/lessons/records.ts';
import { partsHadBefore, type PartsHad } from '#shared/plans/minutes.ts';
import type { PlanItem, TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { LESSON_OF_SKILL } from '#client/src/features/practice/course-skills.ts';

/** The rounds, and the set-ups of the live class, that show what a lesson explains. */
const STAND_INS: Readonly<Partial<Record<LessonId, readonly string[]>>> = {
  '01-who-may-write': ['quorum-loss', REGIONS_ROUND.id],
  '05-both-said-yes': ['split-brain'],
};

/** The lessons that the item at `index` builds on, and that the class will not have had by then. */
export function missingLessons(plan: TeachingPlan, index: number, had?: PartsHad): LessonId[] {
  const { given, revealedSetups } = partsHadBefore(plan, index, had);
  const covered = [...given, ...revealedSetups];
  return lessonsNeededBy(plan.items[index]).filter(
    (lesson) => ![lesson, ...(STAND_INS[lesson] ?? [])].some((part) => covered.includes(part)),
  );
}

/** Whether the item at `index` is a lesson that the class will have had, so that it replaces that lesson's marks. */
export function isRepeatedLesson(plan: TeachingPlan, index: number, had?: PartsHad): boolean {
  const item = plan.items[index];
  if (item?.kind === 'lesson') return partsHadBefore(plan, index, had).given.includes(item.part);
  return (
    item?.kind === 'own-lesson' &&
    plan.items.slice(0, index).some((earlier) => earlier.kind === item.kind && earlier.draft === item.draft)
  );
}

function lessonsNeededBy(item: PlanItem | undefined): readonly LessonId[] {
  if (item?.kind === 'case') return [LESSON_OF_SKILL[item.skill]];
  if (item?.kind !== 'lesson') return [];
  return LESSON_RECORDS.find(({ id }) => id === item.part)?.after ?? [];
}
