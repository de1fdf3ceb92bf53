import { defineMessages } from '#shared/text/define-messages.ts';

/** In the slides’ pictures and tables, which phones show too. */
export const t = defineMessages({
  loadingPicture: 'Loading the picture…',
  runs: 'Run',
  requestCount: '{count, plural, one {# request} other {# requests}}',
  untested: 'Not tested',
});
