import { CLASS_NODES, type ChallengeRound, type Score } from '#shared/challenges/class/round.ts';
import { requestCount } from '#shared/challenges/class/round-schedule.ts';
import { counted } from '../../text/format.ts';

export const plotWords = {
  name: 'Write the node',
  partition: ({ cutOff }: ChallengeRound) =>
    cutOff.length === 0
      ? 'No partition: all five nodes are connected.'
      : `A partition cuts ${cutOff.join(', ')} off from ${CLASS_NODES.filter((node) => !cutOff.includes(node)).join(', ')}.`,
  score: (round: ChallengeRound, { answered, staleReads }: Score) =>
    `${answered} of ${requestCount(round)} requests answered, ${counted(staleReads, { one: 'stale or wrong read', other: 'stale or wrong reads' })}`,
  programs: (count: number) => counted(count, { one: 'program', other: 'programs' }),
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
};
