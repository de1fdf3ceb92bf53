import { closingRun } from '../questions/lesson-questions.ts';
import type { Lesson } from '../lesson.ts';
import { MAIN_RUN, runNames } from '../planning/scripts.ts';
import type { SlideSpec } from '../slide-spec.ts';
import { slideKind } from '../slides/kinds.ts';

/** The runs that a lesson compares: all but those that only picture its closing question. */
export function comparedRuns(lesson: Lesson): string[] {
  const closing = [lesson.apply?.about?.run, closingRun(lesson)?.run];
  const staged = [MAIN_RUN, ...(lesson.slides ?? []).flatMap(runsOf)];
  return runNames(lesson).filter((run) => staged.includes(run) || !closing.includes(run));
}

/** The runs that a slide shows. */
export function runsOf(slide: SlideSpec): readonly string[] {
  return slideKind(slide).runs?.(slide) ?? [MAIN_RUN];
}
