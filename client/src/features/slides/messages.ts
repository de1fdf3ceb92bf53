import { defineMessages } from '#shared/text/define-messages.ts';

/** Text on slides and polls. It is read from the last row, so keep it short. */
export const t = defineMessages({
  'sections.lobby': 'Lesson',
  'sections.setup': 'Set-up',
  'sections.predict': 'Predict',
  'sections.run': 'Run',
  'sections.result': 'Result',
  'sections.fix': 'What if',
  'sections.apply': 'Apply it',
  'sections.summary': 'Summary',

  debrief: 'Debrief',

  poll: 'Question',
  fork: 'You choose',
  exercise: 'You decide',
  branch: 'Option {number}: {count, plural, one {# vote} other {# votes}}',
  votes: '{count, plural, one {# vote} other {# votes}}',
  review: 'Looking back',
  progress: 'Step {step} of {steps}',
  joinedAndLocked:
    '{count, plural, =0 {Nobody has joined} one {# student has joined} other {# students have joined}}, and no new students are admitted.',
  joined:
    '{count, plural, =0 {Scan the QR code, or type the address.} one {# student has joined} other {# students have joined}}',
  waitingToTap: 'Paused: waiting for {who} to tap “{button}”',
  waitingFor: 'Paused: waiting for {who}',
  waitingForMany: 'Paused: waiting for {nodes} nodes. Check your phone.',
  deciding: '{count, plural, one {# student is} other {# students are}} deciding. Check your phone.',
  classVotes: 'Votes',
  finished: '{finished} of {of} clusters finished',
  endedDifferently:
    'This is cluster {shown}. {others, plural, one {# other} other {# others}} ended differently.',

  'disturbance.live': 'Extra requests or faults reached this cluster.',
  'disturbance.replaced': 'Showing the run without the extra requests or faults.',

  changed:
    '{of, plural, =1 {Extra requests or faults changed the outcome.} other {Extra requests or faults changed the outcome in {count} of # clusters.}} Answers are graded on the question as it was asked.',
  goal: 'Goal',
  goalProgress:
    '{of, plural, =1 {{reached, plural, =0 {Not reached yet} other {Reached}}} other {Reached in {reached} of # clusters}}',
  vote: 'Vote on your phone.',
  'vote.alone': 'Choose your answer under “My node”.',
  answer: 'Answer on your phone.',
  voteOnFork: 'Vote now. Ties: lowest number.',
  discuss:
    'Discuss, then vote again.{pointFor, select, first { Your first vote counts.} last { Your last vote counts.} any { Any vote counts.} other {}}',
  closed: 'Voting is closed.',
  tryGoal: 'Use your phone to make it happen.',
  answered: '{count} of {of} answered',
  numberRange: 'Enter a number from {min} to {max}',
  numberRangeWithUnit: 'Enter a number from {min} to {max} ({unit})',
  rightAnswer: 'Right answer',
  inClusters: 'in {count, plural, one {# cluster} other {# clusters}}',
  bothVotes: 'First vote → after discussion',
  wereRight: '{right} of {voters} answered right',
  improved: '{right} of {voters} right at first, {laterRight} of {laterVoters} after discussion',
  rightOnce: 'Answered right',
  rightFirst: 'Right at first',
  rightSecond: 'After discussion',
  rightApplied: 'Right on a new case',
  evidence: 'What happened',
  returned: 'returned {value}',
  returnedNothing: 'returned nothing',
  after: 'after {seconds} s',
  moreRequests: 'and {count, plural, one {# earlier request} other {# earlier requests}}',
  why: 'Why',
  wouldHaveWorked: 'This would have worked: {solution}',
  goalMissed: '{of, plural, =1 {Not reached} other {Not reached in any of the # clusters}}',
  given: 'Given:',
  noGrade: 'The run did not decide this question.',
  clustersDiffer: 'The outcome differed between clusters.',
  goalReachedIn: 'Reached in {count, plural, one {# cluster} other {# clusters}}.',
});
