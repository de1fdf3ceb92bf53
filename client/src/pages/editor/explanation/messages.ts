import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  title: 'Words that open a definition',
  hint: 'Students who play alone or do homework can tap these words. Untick a word that means something else here.',
  offEverywhere: 'Turned off in the original, and so in every translation.',
});
