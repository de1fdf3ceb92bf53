import { defineMessages } from '#shared/text/define-messages.ts';

/** The choice of reads for one person. */
export const t = defineMessages({
  welcome:
    '<b>You are node <name>{node}</name></b>, one of {nodes, number} servers that each keep a copy of an auction’s price. Bots play the others.',
  warmUp: '<b>Try both buttons on your phone,</b> and compare how long you wait.',
  warmedUp: '<b>Your own copy answers at once.</b> A majority takes messages to other nodes.',
  askMajority: '<b>Ask a majority on your phone,</b> and wait for the answer. It can take ten seconds.',
  askOwn: '<b>That was an error. Now ask your own copy,</b> and compare its price with the wall’s.',
  healed: '<b>The network is back.</b> Which of your answers were true?',
  finished: '<b>Cut off from the majority, a read is stale or fails.</b> Your story is in the phone’s menu.',
  'action.start': 'Start the auction',
  'action.again': 'Play again',
});
