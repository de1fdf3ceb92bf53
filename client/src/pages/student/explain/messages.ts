import { defineMessages } from '#shared/text/define-messages.ts';

/** A slide's explanation on a phone in class. */
export const t = defineMessages({
  explain: 'Explain this slide',
  explanation: 'Explanation',
});
