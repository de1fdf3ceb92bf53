import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  save: 'Save as image',
  saving: 'Saving…',
  started: 'Look for {file} in your downloads.',
  changed: 'The picture changed before it was saved. Press Save as image again.',
  offline: 'Couldn’t save the image. Check your connection, then try again.',
  unsupported: 'This browser couldn’t make the image. Take a screenshot instead, or try another browser.',
});
