import { defineMessages } from '../../../../text/define-messages.ts';

export const t = defineMessages({
  heading: 'Your last round, replayed on three systems',
  headingWithoutStrokes: 'The last round, replayed on three systems',
  headingForTwo: 'The last cut, on both systems',
  noStrokes: 'No strokes in this picture since you joined.',
  choose: 'Tap a system. There is no wrong answer.',
  chosen: 'You chose “{system}”. You can still change it.',
  sending: 'Sending your vote…',
});
