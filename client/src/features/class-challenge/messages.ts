import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  name: 'Write the node',
  partition: 'A partition cuts {cutOff} off from {others}.',
  noPartition: 'No partition: all five nodes are connected.',
  score:
    '{answered} of {requests} requests answered, {staleReads, plural, one {# stale or wrong read} other {# stale or wrong reads}}',
  programs: '{count, plural, one {# program} other {# programs}}',
  plot: 'The class’s programs',
  answered: 'Requests answered',
  staleReads: 'Stale or wrong reads',
  ideal: 'Both',
  available: 'Always answers',
  fresh: 'Never stale',
  wholeRun: 'Whole run:',
  empty: 'Press Test on your device to put your program here.',
  legend: 'A dot’s number counts the programs with that result.',
  back: 'Back to the plot',
  loading: 'Loading the run…',
  loadFailed: 'Couldn’t load this run. Go back to the plot and choose a point again.',
  abridged: 'Some messages are left out.',
});
