import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  switchOff: 'Switch my node off',
  switchOn: 'Switch my node on',
});
