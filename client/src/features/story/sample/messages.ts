import { defineMessages } from '#shared/text/define-messages.ts';

/** The sample class, in the player and in the list of classes. */
export const t = defineMessages({
  name: 'Sample class',
  text: 'Played by {count, number} bots, not by people.',
});
