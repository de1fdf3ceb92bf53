import { defineMessages } from './define-messages.ts';

export const t = defineMessages({
  close: 'Close',
});
