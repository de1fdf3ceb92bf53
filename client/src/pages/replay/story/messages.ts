import { defineMessages } from '../../../text/define-messages.ts';

/** The controls that step through a story. */
export const t = defineMessages({
  'next.question': 'Next: the question',
  'next.cut': 'Next: the cut',
  'next.heal': 'Next: the heal',
  'next.answer': 'Next: the prediction',
  'next.dropOut': 'Next: switching off',
  'next.merge': 'Next: the merge',
  'next.result': 'Next: the result',
  'next.round': 'Next round',
  'next.lesson': 'Next: a lesson',
  'next.comparison': 'Next: compare',
  'next.step': 'Next',
  back: 'Back',
  again: 'Play again',
  restart: 'Start again',
  progress: 'Step {number} of {count}',
  analyse: 'Analyse',
});
