import { defineMessages } from '#shared/text/define-messages.ts';

/** The slides about decisions by hand. They name nodes, never people. */
export const t = defineMessages({
  decide: 'Decide on your phone. You know only what your node knows.',
  over: 'The round is over.',
  deciding: 'deciding',
  progress: '{percent}% of the round',
  finishedTeams: '{finished} of {of} teams have finished',
  loading: 'Replaying the round…',
  replayFailed: 'Couldn’t replay this round. You can continue with the lesson.',
  inClass: '(class: {count})',
  noDamage:
    '{count, plural, =0 {No damage this time.} other {No damage, but there was a price. {label}: {count}.}}',
  byRule: 'The nodes’ rule allowed that.',
  moreDamage: '({count, plural, one {# more case} other {# more cases}})',
  saw: 'What {node} saw',
  truth: 'What was really going on',
  chosen: 'chosen',
  noMoment: 'No node had anything to decide.',
  yourTeams: '{count, plural, =1 {Your team} other {Teams, by initial}}',
  ideal: 'ideal',
  point: '{who}: {okLabel} {ok}, {damageLabel} {damage}.',
  total: 'Total',
  best: 'best',
  bestOf: 'The top {shown} of {teams} teams. Your phone has your total.',
});
