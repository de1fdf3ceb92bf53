import { defineMessages } from '#shared/text/define-messages.ts';

/** What a class’s runs show about the CAP theorem. */
export const t = defineMessages({
  'seen.either': 'You saw consistency without availability, and the reverse.',
  'seen.consistency': 'You saw consistency without availability.',
  'seen.availability': 'You saw availability without consistency.',
});
