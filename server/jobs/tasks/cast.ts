import { BudgetExceeded, withBudget } from '#shared/base/work-budget.ts';
import { ScriptError } from '#shared/simulate/script.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { LESSON_LIMITS } from '#shared/teaching/checks/limits.ts';
import { castPlayer, type Casting } from '#shared/teaching/planning/single-player.ts';

/** A script that is too costly to search is played as it is. Opening the class reports one that is invalid. */
export function castSinglePlayer(lesson: Lesson): Casting {
  try {
    return withBudget(LESSON_LIMITS.work, () => castPlayer(lesson));
  } catch (error) {
    if (error instanceof BudgetExceeded || error instanceof ScriptError) return { node: null, lesson: null };
    throw error;
  }
}
