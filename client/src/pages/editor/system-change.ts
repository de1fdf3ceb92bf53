import { clone } from '#shared/base/json.ts';
import { lookUp } from '#shared/base/table.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { ScriptError, type Script, type ScriptStep } from '#shared/simulate/script.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { isByHand, MAIN_RUN, runNames, scriptOf } from '#shared/teaching/planning/scripts.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { runLabel } from '#shared/teaching/slide-text.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import { removeSlides } from './edits.ts';
import { changeSystem } from './setting-edits.ts';
import { optionName } from './setting-names.ts';
import { actionLabel } from './steps.ts';
import { t } from './text/edits/messages.ts';
import { t as placeText } from './text/places/messages.ts';

/** A lesson on another system, without what that system lacks. */
export type SystemChange = {
  readonly system: string;
  readonly lesson: Lesson;
  /** The steps and options that are gone, in words. */
  readonly dropped: readonly string[];
  readonly removedSlides: readonly string[];
  readonly sideEffect: string | null;
};

/** Works on a copy, so that the teacher can see what would go before anything does. */
export function planSystemChange(original: Lesson, run: string, system: string): SystemChange {
  const lesson = clone(original);
  const sideEffect = changeSystem(lesson, run, system);
  const moved = runNames(lesson).filter(
    (name) => scriptOf(lesson, name).system !== scriptOf(original, name).system,
  );
  const dropped = moved.flatMap((name) => dropUnsupported(lesson, name, scriptOf(original, name)));
  if (isByHand(original.script) && !isByHand(lesson.script)) {
    removeRounds(lesson);
    dropped.push(t('loss.byHand'));
  }
  const kept = new Set(lesson.slides?.map(slideId));
  const removedSlides = (original.slides ?? []).map(slideId).flatMap((id, index) => {
    const { caption = '' } = lookUp(original.words.slides ?? {}, id) ?? {};
    return kept.has(id) ? [] : t('loss.slide', { number: index + 1, caption });
  });
  return { system, lesson, dropped: [...new Set(dropped)], removedSlides, sideEffect };
}

/** A comparison run that shared the class's steps gets its own. */
export function setSteps(lesson: Lesson, run: string, steps: ScriptStep[]): void {
  const script = run === MAIN_RUN ? lesson.script : lookUp(lesson.runs ?? {}, run);
  if (script !== undefined) script.steps = steps;
}

/** Returns what it has dropped, in words. A step that was wrong before is the teacher's to correct, and stays. */
function dropUnsupported(lesson: Lesson, run: string, before: Script): string[] {
  const script = scriptOf(lesson, run);
  const runName = run === MAIN_RUN ? t('loss.ownRun') : placeText('run', { name: runLabel(lesson, run) });
  const dropped: string[] = [];

  const isUnsupported = (step: ScriptStep): boolean => isRefused(script, step) && !isRefused(before, step);

  function supportedPart(step: ScriptStep): ScriptStep[] {
    if (isUnsupported('options' in step ? { ...step, options: undefined } : step)) {
      dropped.push(t('loss.step', { run: runName, action: actionLabel(step.do), seconds: step.at / 1000 }));
      return [];
    }
    if (!('options' in step)) return [step];
    const options = Object.entries(step.options ?? {});
    const lost = options.filter(([name, value]) => isUnsupported({ ...step, options: { [name]: value } }));
    if (lost.length === 0) return [step];
    dropped.push(...lost.map(([name]) => t('loss.option', { option: optionName(name) })));
    const kept = options.filter((option) => !lost.includes(option));
    return [{ ...step, options: kept.length === 0 ? undefined : Object.fromEntries(kept) }];
  }

  const steps = script.steps.flatMap(supportedPart);
  if (dropped.length > 0) setSteps(lesson, run, steps);
  return dropped;
}

/** Whether a script's cluster refuses a step. A cluster whose own settings are wrong says nothing about its steps. */
function isRefused(script: Script, step: ScriptStep): boolean {
  // Compiling a decision would play the run.
  if (step.do === 'decide') return !isByHand(script);
  return !compiles(script, [step]) && compiles(script, []);
}

function compiles(script: Script, steps: ScriptStep[]): boolean {
  try {
    compileScript({ ...script, load: undefined, steps });
    return true;
  } catch (error) {
    if (error instanceof ScriptError) return false;
    throw error;
  }
}

/** Without decisions by hand, a round is an ordinary scene, and there is nothing to vote on or to look back at. */
function removeRounds(lesson: Lesson): void {
  removeSlides(lesson, (slide) => slide.kind === 'ballot' || slideKind(slide).reviewsRound === true);
  for (const slide of lesson.slides ?? []) if (slide.kind === 'scene') slide.hidden = undefined;
}
