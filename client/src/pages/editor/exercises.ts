import { runsOf } from '#shared/teaching/rehearsal/compared-runs.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { runNames } from '#shared/teaching/planning/scripts.ts';
import type { SlideSpec } from '#shared/teaching/slide-spec.ts';

/** The exercises and reveals that cannot stay once `removed` are gone, or whose runs are gone already. */
export function orphanedExercises(lesson: Lesson, removed: readonly SlideSpec[]): SlideSpec[] {
  const { slides = [] } = lesson;
  const gone = new Set(removed);
  for (const [i, slide] of slides.entries()) {
    if (slide.kind !== 'exercise') continue;
    const { task } = slide;
    const end = slides.findIndex(({ kind }, j) => j > i && kind !== 'reveal');
    const reveals = slides.slice(i + 1, end === -1 ? undefined : end);
    const lacksRun = runsOf(slide).some((run) => !runNames(lesson).includes(run));
    const lacksDesign = 'design' in task && [...gone].some((one) => 'id' in one && one.id === task.design);
    if (gone.has(slide) || lacksRun || lacksDesign || reveals.every((reveal) => gone.has(reveal)))
      for (const one of [slide, ...reveals]) gone.add(one);
  }
  return [...gone].filter((slide) => !removed.includes(slide));
}
