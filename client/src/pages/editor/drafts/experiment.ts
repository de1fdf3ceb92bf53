import { canonical } from '#shared/base/json.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { runNames, scriptOf } from '#shared/teaching/planning/scripts.ts';

/** Whether every run of `before` plays the same in `after`. Adding a run or sorting the steps changes no result. */
export function isSameExperiment(before: Lesson, after: Lesson): boolean {
  const kept = runNames(after);
  return runNames(before).every((run) => kept.includes(run) && runText(before, run) === runText(after, run));
}

function runText(lesson: Lesson, run: string): string {
  const script = scriptOf(lesson, run);
  return canonical({ ...script, steps: script.steps.toSorted((a, b) => a.at - b.at) });
}
