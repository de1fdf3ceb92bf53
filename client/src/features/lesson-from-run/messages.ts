import { defineMessages } from '#shared/text/define-messages.ts';

/** The button in the console's menu. What it opens is about lessons, and stays English. */
export const t = defineMessages({
  make: 'Make this a lesson',
});
