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
});
