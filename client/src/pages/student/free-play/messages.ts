import { defineMessages } from '../../../text/define-messages.ts';

export const t = defineMessages({
  earlier: 'Earlier: {notice}',
  lost: '{count, plural, =1 {Your write was lost} other {# of your writes were lost}}',
  hint: 'Send a request, then compare phones with your neighbours.',
  reserved: 'Conflict! The class will merge it together.',
  mergeStarted: 'Propose how to merge the conflict.',
  back: 'Back to your copy',

  inside: 'Inside your node',
});
