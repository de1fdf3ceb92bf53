import type { ShownJourney } from '#shared/wire/slow-motion.ts';
import type { Move, RoundStep } from '../modes/mode.ts';
import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
import { t } from './messages.ts';

/**
 * After a reveal with harm, the large button offers a slow motion once, and the board's own step waits beside it. While
 * one is on the wall, the button steps through it.
 */
export function withSlowMotion(step: RoundStep, classroom: ConsoleClassroom): RoundStep {
  const { slowMotion, phase, cues } = classroom;
  if (slowMotion === null) return step;
  if (slowMotion.shown !== null) return stepThrough(slowMotion.shown, classroom);
  if (phase !== 'reveal') return step;
  const { options = [], hint: _, ...onward } = step;
  const choose: Move = { label: t('choose'), press: () => (classroom.overlay = 'slow-motion') };
  if (!slowMotion.isSuggested || step.press === undefined) return { ...step, options: [...options, choose] };
  return {
    label: t('watch'),
    hint: t('watch.hint'),
    press: () => cues.slowMotion({}),
    options: [onward, ...options, choose],
  };
}

function stepThrough({ journey, step, isPlaying }: ShownJourney, { cues }: ConsoleClassroom): RoundStep {
  const close: Move = { label: t('close'), press: () => cues.slowMotionStep(null) };
  const back: Move = { label: t('back'), ...(step > 0 && { press: () => cues.slowMotionStep(step - 1) }) };
  const hint = t(isPlaying ? 'playing' : 'stepping');
  if (step === journey.steps.length - 1) return { ...close, hint, options: [back] };
  return { label: t('next'), hint, press: () => cues.slowMotionStep(step + 1), options: [back, close] };
}
