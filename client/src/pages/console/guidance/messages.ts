import { defineMessages } from '../../../text/define-messages.ts';

/** The guidance beside the dashboard’s picture, and the slider below it. The class may see it, so it gives no outcome away. */
export const t = defineMessages({
  happening: 'What is happening',
  happened: 'At {at}',
  ask: 'Ask the class',

  'advance.suggested': 'Put to the vote',
  'advance.open': 'Close the vote',
  'advance.closed': 'Withdraw the question',
  'advance.revealed': 'Withdraw the question',
  'advance.graded': 'Back to the cluster',

  undecided: 'What happens next will show who was right.',
  right: '{answer}: {right} of {of} predicted it.',
  next: 'Next move',
  paused: 'Time is paused. Resume it to continue.',
  join: 'Open the wall, and let the students join.',
  voting: 'Let the class vote, then close the vote.',
  grading: 'The result of the vote follows once the copies have settled.',
  nextSetup: 'Next: {title}',

  'merge.choice': 'The class’s choice so far: {kept}. The wall shows its cost once it is written.',
  'merge.hint': 'Ask: could a rule have known what each writer wanted?',
  'merge.own': 'Let everybody write their own',
  'merge.cancel': 'Cancel the merge',
  'merge.showLost': 'Show what was lost',
  'merge.showReplaced': 'Show what was replaced',
  'merge.hideLoss': 'Show the cluster again',

  rewind: 'Look back',
  rewindHint: 'Drag back to show it again on the wall',
  live: 'Live',
  past: 'The wall shows {at}. The class plays on.',
  pastPaused: 'The wall shows {at}.',
  backToLive: 'Back to live',
});
