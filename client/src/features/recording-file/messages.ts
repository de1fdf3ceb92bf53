import { defineMessages } from '#shared/text/define-messages.ts';

/** Opening a recording from a file. */
export const t = defineMessages({
  'file.open': 'Open a recording file',
  'file.drop': 'Drop the recording to watch it',
});
