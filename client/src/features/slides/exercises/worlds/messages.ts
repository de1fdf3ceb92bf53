import { defineMessages } from '#shared/text/define-messages.ts';

/** The exercise with two worlds that a node cannot tell apart. */
export const t = defineMessages({
  counts: 'You chose',
  inputs: 'Everything that has reached n2',
  time: '{seconds} s',
  read: 'A client: “Which colour?”',
  store: '{from}: “Store {value}.”',
  firstWorld: 'World 1: nobody writes',
  secondWorld: 'World 2: n1 confirms {value}',
  'verdict.correct': 'Correct',
  'verdict.inconsistent': 'Not consistent',
  'verdict.unavailable': 'Not available',
  chosen: 'Your choice in both worlds: {choice}',
});
