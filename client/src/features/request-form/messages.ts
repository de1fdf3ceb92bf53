import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  notGiven: 'not given',
});
