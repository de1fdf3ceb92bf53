import { currentEngine } from '#shared/engine/engines.ts';
import type { Scene, SceneOptions } from '#shared/scene/scene.ts';
import { debriefOf, pictureAt, type Debrief, type PlayedRun } from '#shared/teaching/decisions/debrief.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { compileRun } from '#shared/teaching/planning/scripts.ts';
import { recordingOf, type RecordedRun } from './recorded-run.ts';

/** The debrief at slide `index`. `run`: a cluster, or the name of a run that bots play. Throws StoreError. */
export function debrief({
  lesson,
  index,
  run,
}: {
  lesson: Lesson;
  index: number;
  run: RecordedRun | string;
}): Debrief {
  return debriefOf(planOf(lesson), index, typeof run === 'string' ? scripted(lesson, run) : recordingOf(run));
}

/** Throws StoreError. */
export function picture({
  run,
  at,
  options,
}: {
  run: RecordedRun;
  at: number;
  options: SceneOptions;
}): Scene {
  return pictureAt(recordingOf(run), at, options);
}

function scripted(lesson: Lesson, run: string): PlayedRun {
  const { header, entries } = compileRun(lesson, run);
  return { header: { ...header, engine: currentEngine.number }, entries };
}
