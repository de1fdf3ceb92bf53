import { defineMessages } from '#shared/text/define-messages.ts';

/** A node’s copy of the data. */
export const t = defineMessages({
  copy: 'Your copy',
  copyOf:
    '{isFromRead, select, true {Your last read of “{key}”} other {Your copy of “{key}”}}{versions, plural, =0 {} =1 {} other {: # versions}}',
  nothing: 'Nothing on your node yet',
  unwritten: 'No write has reached your node yet. Every value starts at {opening, number}.',
  more: '+{count}',
  elsewhere: 'This data is stored on other nodes.',
  readHint: 'Press Read to see it.',
  siblings: '{count, plural, one {# value} other {# conflicting versions}}',
  siblingsText: 'The writes were concurrent: neither writer had seen the other’s value.',
  merge: 'Merge',
  noValue: 'No value',
});
