import { stepBefore } from '#shared/round/steps.ts';
import { stepName } from '#client/src/features/round/step-names.ts';
import type { Move, Steps } from '../../frame/activity.ts';
import { t as frameText } from '../../frame/messages.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';

/** The round's named steps. A slow motion is optional, and belongs to the result. */
export function stripOf({ steps }: ConsoleClassroom): Steps | null {
  if (steps === null) return null;
  const reached = steps.all.indexOf(steps.current);
  return {
    names: steps.all.map((step) => stepName(step)),
    current: steps.shown === null ? reached : steps.all.indexOf(steps.shown),
    reached,
  };
}

/** Shows the step before the one on the wall. In a slow motion, it goes back through that first. Null in the lobby. */
export function backMove({ steps, slowMotion, cues, sequence }: ConsoleClassroom): Move | null {
  const label = frameText('back');
  const journey = slowMotion?.shown ?? null;
  if (journey !== null)
    return { label, press: () => cues.slowMotionStep(journey.step === 0 ? null : journey.step - 1) };
  if (steps === null) return null;
  // Slides or a question may have come between a round and its comparison.
  const isByItself =
    sequence.entryAt(sequence.present)?.kind === 'comparison' && !sequence.isComparisonAfterItsRound;
  const before = isByItself ? null : stepBefore(steps);
  return before === null ? { label } : { label, press: () => cues.lookBack(before) };
}
