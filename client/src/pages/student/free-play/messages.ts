import { defineMessages } from '../../../text/define-messages.ts';

export const t = defineMessages({
  copy: 'Your copy',
  copyOf:
    '{isFromRead, select, true {Your last read of “{key}”} other {Your copy of “{key}”}}{versions, plural, =0 {} =1 {} other {: # versions}}',
  nothing: 'Nothing on your node yet',
  elsewhere: 'Other nodes store this data. Press Read to see it.',
  more: '+{count}',
  hears: 'You just heard from {count, plural, one {# node} other {# nodes}}',
  hearsLeader: 'You hear your leader, {leader}',
  silent: 'No answer from {count, plural, one {# node} other {# nodes}}',
  quiet: 'No recent messages from other nodes',
  noAnswer: 'no answer',
  earlier: 'Earlier: {notice}',
  lost: '{count, plural, =1 {Your write was lost} other {# of your writes were lost}}',
  hint: 'Send a request, then compare phones with your neighbours.',
  reserved: 'Conflict! The class will merge it together.',
  mergeStarted: 'Propose how to merge the conflict.',
  back: 'Back to your copy',

  hearsAll: 'You hear every other node',
  inside: 'Inside your node',
});
