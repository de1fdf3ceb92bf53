import type { ShownJourney } from '#shared/wire/slow-motion.ts';
import type { Move } from '../../frame/activity.ts';
import type { RoundStep } from './board.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { t } from '../../panels/slow-motion/messages.ts';

/**
 * After a reveal with harm, a slow motion is offered beside the large button, so that a clicker leads on without it.
 * While one is on the wall, the large button steps through it.
 */
export function withSlowMotion(step: RoundStep, classroom: ConsoleClassroom): RoundStep {
  const { slowMotion, phase, cues } = classroom;
  if (slowMotion === null) return step;
  if (slowMotion.shown !== null) return stepThrough(slowMotion.shown, classroom);
  if (phase !== 'reveal' || !slowMotion.isSuggested) return step;
  const watch: Move = { label: t('watch'), press: () => cues.slowMotion({}) };
  return { ...step, options: [watch, ...(step.options ?? [])] };
}

function stepThrough({ journey, step, isPlaying }: ShownJourney, { cues }: ConsoleClassroom): RoundStep {
  const close: Move = { label: t('close'), press: () => cues.slowMotionStep(null) };
  const isLast = step === journey.steps.length - 1;
  const pause: Move = isPlaying
    ? { label: t('pause'), press: () => cues.slowMotionStep(step) }
    : { label: t('resume'), ...(!isLast && { press: () => cues.playSlowMotionFrom(step) }) };
  const next: Move = isLast ? close : { label: t('next'), press: () => cues.slowMotionStep(step + 1) };
  // It advances by itself, so the same moves must stand in the same places at every step.
  return {
    ...next,
    hint: isPlaying ? t('playing') : undefined,
    options: [close, pause],
  };
}
