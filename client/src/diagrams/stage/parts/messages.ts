import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  log: 'log',
  notCommitted: 'not committed',
  noCopy: 'no copy',
  term: 'term {term}',
  ahead: 'ahead of the others',
  changed: 'changed',
  was: 'was {value}',
  holds: 'holds {what}',
  inStore: 'in {store}',
  keeps: 'keeps {what}',
  removed: '{item} removed',
  resurrected: '{item} is back',
  from: '{text} from {sender}',
  entry: 'log entry',
  numberedEntry: 'log entry {index}:',
  and: '{first} and {second}',
  'state.committed': 'committed',
  'state.uncommitted': 'uncommitted',
  'state.rolled-back': 'rolled back',
});
