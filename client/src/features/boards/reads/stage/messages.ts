import { defineMessages } from '../../../../text/define-messages.ts';

/** What only the wall and console show of the auction. */
export const t = defineMessages({
  currentPrice: 'Current price',
  'status.yes': 'Answers all reads',
  'status.partly': 'Some reads fail',
  'status.no': 'Answers no reads',
  answers: '{answers, plural, one {# answer} other {# answers}}',
  errors: '{errors, plural, one {# error} other {# errors}}',
  'warm-up.headline': 'What does the last concert ticket cost now?',
  'warm-up.detail': 'The bids keep rising. Ask your own copy, or a majority, and compare the waits.',
  'paint.headline': 'The network is cut. What is the price now?',
  'paint.detail': 'Try both buttons. Does your phone agree with the wall?',
  'catch-up.headline': 'The network is healed',
  'catch-up.detail': 'The auction is over. Which of your answers were true?',
  voters: '{voters, number} answered',
  'plot.truth': 'True price',
  'plot.read': 'Read in {group}',
  'plot.error': 'Error',
  'plot.wait': 'Usual wait: {wait}',
  'plot.time': 'Time → {seconds, number} s',
});
