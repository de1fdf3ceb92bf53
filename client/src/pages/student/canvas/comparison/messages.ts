import { defineMessages } from '../../../../text/define-messages.ts';

export const t = defineMessages({
  heading: 'Your last round, replayed on three systems',
  headingWithoutStrokes: 'The last round, replayed on three systems',
  noStrokes: 'You did not paint in this picture.',
  'outcome.lost': '{count} of yours confirmed, then lost',
  'outcome.conflicting': '{count} of yours disputed',
  'outcome.error': '{count} of yours turned away',
  'outcome.late': '{count} of yours got an error, but took effect',
  'outcome.waited': '{count} of yours had to wait',
  'outcome.unclear': '{count} of yours confirmed, but not found',
  'outcome.kept': '{count} of yours kept',
  'outcome.taken': '{count} of yours already taken',
  choose: 'Tap a system. There is no wrong answer.',
  chosen: 'You chose “{system}”. You can still change it.',
  sending: 'Sending your vote…',
});
