import type { Section, SlideContent, VoteResult } from '../../../../shared/teaching/slide.ts';
import { counted } from '../../text/format.ts';
import { formatList } from '../../text/lists.ts';

const votes = (count: number): string => counted(count, { one: 'vote', other: 'votes' });
const clusters = (count: number): string => counted(count, { one: 'cluster', other: 'clusters' });

/** Text on slides. It is read from the last row, so keep it short. */
export const slideWords = {
  sections: {
    lobby: 'Lesson',
    setup: 'Set-up',
    predict: 'Predict',
    run: 'Run',
    result: 'Result',
    fix: 'What if',
    apply: 'Apply it',
    summary: 'Summary',
  } satisfies Record<Section, string>,
  /** These slides are named for what they are, in whichever section. */
  kinds: { round: 'You decide', debrief: 'Debrief', moment: 'Debrief', plot: 'Debrief' } as Partial<
    Record<SlideContent['kind'], string>
  >,
  poll: 'Question',
  fork: 'You choose',
  exercise: 'You decide',
  branch: (number: number, count: number): string => `Option ${number}: ${votes(count)}`,
  votes,
  review: 'Looking back',
  progress: (step: number, steps: number): string => `Step ${step} of ${steps}`,

  joinAt: 'Join at',
  newAddress: 'New address',
  roomCode: 'Room code',
  qr: (url: string): string => `QR code of ${url}`,
  joined: (count: number): string =>
    count === 0
      ? 'Scan the QR code, or type the address.'
      : counted(count, { one: 'student has joined', other: 'students have joined' }),

  waitingToTap: (who: readonly string[], button: string): string =>
    `Paused: waiting for ${formatList(who)} to tap “${button}”`,
  waitingFor: (who: readonly string[]): string => `Paused: waiting for ${formatList(who)}`,
  waitingForMany: (nodes: number): string => `Paused: waiting for ${nodes} nodes. Check your phone.`,
  deciding: (count: number): string =>
    `${counted(count, { one: 'student is', other: 'students are' })} deciding. Check your phone.`,
  loadingPicture: 'Loading the picture…',
  classVotes: 'Votes',
  finished: (finished: number, of: number): string => `${finished} of ${of} clusters finished`,
  endedDifferently: (shown: number, others: number): string =>
    `This is cluster ${shown}. ${counted(others, { one: 'other', other: 'others' })} ended differently.`,
  disturbance: {
    live: 'Extra requests or faults reached this cluster.',
    replaced: 'Showing the run without the extra requests or faults.',
  },
  changed: (count: number, of: number): string =>
    `Extra requests or faults changed the outcome${of > 1 ? ` in ${count} of ${clusters(of)}` : ''}. Answers are graded on the question as it was asked.`,
  goal: 'Goal',
  goalProgress: (reached: number, of: number): string => {
    if (of > 1) return `Reached in ${reached} of ${clusters(of)}`;
    return reached > 0 ? 'Reached' : 'Not reached yet';
  },

  vote: 'Vote on your phone.',
  answer: 'Answer on your phone.',
  voteOnFork: 'Vote now. Ties: lowest number.',
  discuss: 'Discuss, then vote again.',
  closed: 'Voting is closed.',
  tryGoal: 'Use your phone to make it happen.',
  answered: (count: number, of: number): string => `${count} of ${of} answered`,
  numberRange: (min: number, max: number, unit: string): string =>
    `Enter a number from ${min} to ${max}${unit === '' ? '' : ` (${unit})`}`,

  rightAnswer: 'Right answer',
  inClusters: (count: number): string => `in ${clusters(count)}`,
  bothVotes: 'First vote → after discussion',
  wereRight: ({ right, voters }: VoteResult): string => `${right} of ${voters} answered right`,
  improved: (first: VoteResult, second: VoteResult): string =>
    `${first.right} of ${first.voters} right at first, ${second.right} of ${second.voters} after discussion`,
  rightOnce: 'Answered right',
  rightFirst: 'Right at first',
  rightSecond: 'After discussion',
  rightApplied: 'Right on a new case',
  share: (right: number, voters: number): string => `${right} of ${voters}`,
  evidence: 'What happened',
  returned: (value: string): string => `returned ${value === '' ? 'nothing' : value}`,
  after: (milliseconds: number): string => `after ${Math.round(milliseconds / 1000)} s`,
  moreRequests: (count: number): string =>
    `and ${counted(count, { one: 'earlier request', other: 'earlier requests' })}`,
  why: 'Why',
  given: 'Remember:',
  noGrade: 'The run did not decide this question.',
  clustersDiffer: 'The outcome differed between clusters.',
  goalReachedIn: (count: number): string => `Reached in ${clusters(count)}.`,

  runs: 'Run',
  requestCount: (count: number): string => counted(count, { one: 'request', other: 'requests' }),
  untested: 'Not tested',
} as const;
