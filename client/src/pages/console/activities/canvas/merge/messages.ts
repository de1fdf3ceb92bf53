import { defineMessages } from '#shared/text/define-messages.ts';

/** The large button while the class merges. */
export const t = defineMessages({
  start: 'Merge together',
  vote: 'Vote on a rule',
  'vote.choosing':
    '{pairs, plural, one {# pair is} other {# pairs are}} still choosing. When you go on, a single choice decides its cell.',
  apply: 'Apply the rule',
  'apply.hint': 'This closes the vote. In a tie, or with no votes, the rule listed first wins.',
  skipVote: 'Let the first painter win',
  'skipVote.hint': 'Without students there are no pairs and no vote.',
  merging: 'Merging…',
  'merging.hint': 'The rule settles one cell after another.',
  'stalled.hint': 'The merge has stopped, because its writes do not reach every copy.',
  skipRest: 'Skip to the comparison',
  hideNames: 'Hide rivals’ names',
  showNames: 'Show rivals’ names',
});
