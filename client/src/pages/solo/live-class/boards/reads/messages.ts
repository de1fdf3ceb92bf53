import { defineMessages } from '#shared/text/define-messages.ts';

/** The choice of reads for one person. */
export const t = defineMessages({
  welcome:
    '<b>You are node <name>{node}</name></b>, one of {nodes, number} servers that each keep a copy of an auction’s price.',
  warmUp: '<b>Try both buttons,</b> and compare how long you wait.',
  warmedUp: '<b>Your own copy answers at once.</b> A majority takes messages to other nodes.',
  predict: '<b>Choose your prediction.</b>',
  askMajority: '<b>Now ask a majority,</b> and wait for the answer. It can take ten seconds.',
  askOwn:
    '<b>That read was not served. Now ask your own copy,</b> and compare its price with the true one in the overview.',
  healed: '<b>The network is back.</b> Which of your answers were true?',
  finished: '<b>Cut off from the majority, a read is not served, or may be stale.</b>',
  'action.start': 'Start the auction',
  'action.again': 'Play again',
});
