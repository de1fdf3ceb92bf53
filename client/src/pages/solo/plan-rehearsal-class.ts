import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { equal } from '#shared/base/json.ts';
import { findBuiltInPlan } from '#shared/plans/built-in-plans.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { openingOfPlan, type FirstPart } from '#client/src/features/lesson-picker/plan-opening.ts';
import { lessonKey } from './class-specs.ts';
import type { ClassSpec } from './solo-class.svelte.ts';

/** With the teacher's own phone, they fill the twelve nodes of a small class. */
const CLASSMATES = 11;

/** It opens as a real class does. A plan that has been changed has another key, so it is rehearsed from its start. */
export function planRehearsalClass(teachingPlan: TeachingPlan): ClassSpec {
  const { part, item } = openingOfPlan(teachingPlan);
  const isBuiltIn = equal(findBuiltInPlan(teachingPlan.id), teachingPlan);
  return {
    key: `try:${lessonKey(isBuiltIn ? teachingPlan.id : teachingPlan)}`,
    opening: formOf(part),
    view: 'room',
    classmates: CLASSMATES,
    // Bots have no student IDs.
    plan: { teachingPlan: { ...teachingPlan, asksStudentIds: false }, item },
    isDisposable: true,
  };
}

function formOf(part: FirstPart): ClassSpec['opening'] {
  if (part.kind === 'lesson') return { lesson: part.lesson };
  if (part.kind === 'free-play') return part.form;
  return setupForm(setupOf(part.setup), CLASSMATES + 1);
}
