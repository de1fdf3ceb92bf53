import { clockTime } from '../../../text/format.ts';

/** Text of the guidance beside the dashboard's picture, and of the slider below it. */
export const guideWords = {
  happening: 'What is happening',
  happened: (at: number): string => `At ${clockTime(at)}`,
  ask: 'Ask the class',
  advance: {
    suggested: 'Put to the vote',
    open: 'Close the vote',
    closed: 'Withdraw the question',
    revealed: 'Withdraw the question',
    graded: 'Back to the cluster',
  },
  undecided: 'What happens next will show who was right.',
  right: (answer: string, right: number, of: number): string => `${answer}: ${right} of ${of} predicted it.`,
  next: 'Next move',
  paused: 'Time is paused. Resume it to continue.',
  join: 'Open the wall, and let the students join.',
  voting: 'Let the class vote, then close the vote.',
  grading: 'The result of the vote follows once the copies have settled.',
  nextSetup: (title: string): string => `Next: ${title}`,

  merge: {
    choice: (kept: string): string =>
      `The class’s choice so far: ${kept}. The wall shows its cost once it is written.`,
    hint: 'Ask: could a rule have known what each writer wanted?',
    own: 'Let everybody write their own',
    cancel: 'Cancel the merge',
    showLoss: (areLost: boolean): string => `Show what was ${areLost ? 'lost' : 'replaced'}`,
    hideLoss: 'Show the cluster again',
  },

  rewind: 'Look back',
  rewindHint: 'Drag back to show it again on the wall',
  live: 'Live',
  past: (at: number, isPaused: boolean): string =>
    `The wall shows ${clockTime(at)}.${isPaused ? '' : ' The class plays on.'}`,
  backToLive: 'Back to live',
} as const;
