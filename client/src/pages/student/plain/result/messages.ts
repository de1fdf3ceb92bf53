import { defineMessages } from '../../../../text/define-messages.ts';

/** The reveal and the comparison on a phone. */
export const t = defineMessages({
  'heading.lost': 'You were told OK, but a write was lost',
  'heading.stale': 'You were given a stale answer',
  'heading.unserved': 'The partition turned you away',
  'heading.conflicting': 'You met conflicting versions',
  'heading.fine': 'The partition did your requests no harm',
  'heading.idle': 'You sent no request in this round',
  told: 'You were told',
  true: 'What was true',
  waited: 'The answer came only after a long wait.',
  atNode: 'Requests at your node',
  tally: 'Your node’s {requests, plural, one {request} other {# requests}}: {harms}.',
  'count.none': 'no harm',
  'count.lost': '{count, number} lost',
  'count.stale': '{count, number} stale',
  'count.unserved': '{count, number} turned away',
  'count.conflicting': '{count, number} in conflict',
  'heading.unservedByCrash': 'A crash cost you an answer',
  'heading.contradicted': 'Your answer contradicts another',
  'heading.spared': 'The crashes did your requests no harm',
  contradicted: 'But it is one of the answers that no single copy could have given together.',
  'count.unservedByCrash': '{count, number} turned away by crashes',
  'count.contradicted': '{count, number} in contradiction',
});
