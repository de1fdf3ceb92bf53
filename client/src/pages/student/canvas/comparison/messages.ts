import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  heading: 'Your last round, replayed on three systems',
  headingWithoutStrokes: 'The last round, replayed on three systems',
  headingForTwo: 'The last cut, and a replay with a majority',
  noStrokes: 'No strokes in this picture since you joined.',
  choose: 'Tap a system. There is no wrong answer.',
  chosen: 'You chose “{system}”. You can still change it.',
  sending: 'Sending your vote…',
});
