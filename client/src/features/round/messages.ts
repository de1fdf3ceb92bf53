import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  round: 'Round {number}: {title}',
  'round.quorum-loss': 'Losing the quorum',
  'round.split-brain': 'Split brain',
  'round.merge': 'Merging a conflict',
  'round.regions': 'Three regions',
  'round.regions-failover': 'Three regions',
  'round.reads': 'Ask your own copy, or a majority?',
  'round.shop': 'The shop',

  'step.design': 'Design',
  'step.warm-up': 'Warm-up',
  'step.drop-out': 'Crashes',
  'step.predict': 'Predict',
  'step.cut': 'Cut',
  'step.heal': 'Heal',
  'step.result': 'Result',
  'step.plans': 'All plans',
  'step.merge': 'Merge',
  'step.compare': 'Compare',

  'whatIf.leader-in-minority': 'What if the leader is on the small side?',
  'whatIf.leader-in-majority': 'What if the leader is on the large side?',
  'whatIf.equal-sides': 'What if both sides are the same size?',
  'whatIf.crashes': 'What if nodes crash, and no link is cut?',
  'whatIf.fast-clocks': 'What if A’s clocks run a minute fast?',
  'whatIf.again': 'Can we play it again?',
});
