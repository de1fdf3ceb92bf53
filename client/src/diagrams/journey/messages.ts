import { defineMessages } from '../../text/define-messages.ts';

export const t = defineMessages({
  by: 'by {node}',
  otherWrite: 'another write',
  empty: 'empty',
  noCopy: 'No copy here',
  inCopies: 'In {count, number} of {of, plural, one {# copy} other {# copies}}',
  inAll: '{count, plural, one {In its only copy} =2 {In both copies} other {In all # copies}}',
  shownOnly: '{count, plural, one {In # copy shown} other {In # copies shown}}',
  hints: '{count, plural, one {# hint} other {# hints}}',
  timestamp: 'at {time}',
  'state.waiting': '{node}: waiting',
  'state.confirmed': '{node}: confirmed',
  'state.answered': '{node}: answered',
  'state.refused': '{node}: told no',
  'state.error': '{node}: error',
  'state.lost': '{node}: lost',
  'state.stale': '{node}: stale',
});
