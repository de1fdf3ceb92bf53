import { defineMessages } from '#shared/text/define-messages.ts';

/** A slide's explanation on a phone in class, or on a shared slide. */
export const t = defineMessages({
  explain: 'Explain this slide',
  explanation: 'Explanation',
});
