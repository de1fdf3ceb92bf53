import { LessonError } from '../checks/lesson-error.ts';
import type { Lesson } from '../lesson.ts';
import { isByHand, MAIN_RUN, runNames, scriptOf } from '../planning/scripts.ts';
import type { Excerpt, SlideSpec } from '../slide-spec.ts';
import type { SlidePlace } from './kind.ts';

/* Checks that several slide kinds share. Each throws LessonError. */

export function checkKnown(lesson: Lesson, runs: readonly string[], place: string): void {
  const known = runNames(lesson);
  const unknown = runs.find((run) => !known.includes(run));
  if (unknown !== undefined)
    throw new LessonError(place, `there is no run ${unknown}, only ${known.join(', ')}`);
}

export function checkExcerpt(
  lesson: Lesson,
  { run = MAIN_RUN, from = 0, until }: Excerpt,
  place: string,
): void {
  checkKnown(lesson, [run], `${place}.run`);
  const end = scriptOf(lesson, run).until;
  checkAtMost(until ?? end, end, `${place}.until`);
  checkAtMost(from, until ?? end, `${place}.from`);
}

export function checkAbout(lesson: Lesson, { run, at }: { run: string; at: number }, place: string): void {
  if (run === MAIN_RUN || !runNames(lesson).includes(run))
    throw new LessonError(`${place}.about.run`, `must be one of the lesson's \`runs\`, not ${run}`);
  checkAtMost(at, scriptOf(lesson, run).until, `${place}.about.at`);
}

function checkAtMost(value: number, max: number, place: string): void {
  if (value > max)
    throw new LessonError(place, `must be at most ${max}, not ${value}`, { code: 'too-large', value, max });
}

export function checkByHand({ lesson, place }: SlidePlace): void {
  if (!isByHand(lesson.script) || lesson.goal !== undefined)
    throw new LessonError(place, 'needs a lesson with `byHand` in script.knobs, and without a goal');
}

export function checkAfterDebrief(at: SlidePlace): void {
  checkByHand(at);
  if (!at.before.some(({ kind }) => kind === 'debrief'))
    throw new LessonError(at.place, 'needs a slide of kind debrief before it');
}

export function checkOutsideGoal(at: SlidePlace): void {
  if (at.lesson.goal !== undefined && at.before.some(({ kind }) => kind === 'question') && !isAfterResult(at))
    throw new LessonError(at.place, 'must come before the goal is set, or after the result');
}

export function isAfterResult({ before }: SlidePlace): boolean {
  return before.some(({ kind }) => kind === 'result');
}

/** The script time up to which the scenes among these slides play a run. */
export function playedUntil(slides: readonly SlideSpec[], run = MAIN_RUN): number {
  const scenes = slides.filter((slide) => slide.kind === 'scene');
  return scenes.findLast((scene) => (scene.run ?? MAIN_RUN) === run)?.until ?? 0;
}

/** A slide's words and its votes refer to an option by its ID, so each needs its own. */
export function checkDistinct(ids: readonly string[], place: string): void {
  const repeated = ids.findIndex((id, i) => ids.indexOf(id) < i);
  if (repeated !== -1)
    throw new LessonError(`${place}[${repeated}]`, `${ids[repeated] ?? ''} is listed twice`);
}
