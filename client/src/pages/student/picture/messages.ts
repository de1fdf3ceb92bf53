import { defineMessages } from '../../../text/define-messages.ts';

export const t = defineMessages({
  title: 'Your latest messages',
  you: '{node} (you)',
  silent: 'no answer',
  more: 'and {count, plural, one {# more node} other {# more nodes}}',
});
