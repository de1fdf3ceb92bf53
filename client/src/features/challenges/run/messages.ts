import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  clientsSend: 'Clients send {nodes} {request}.',
  lastWrite: 'Last acknowledged write: {key} = {value}.',
  run: 'Run {number}',
  stepList: 'Steps',
  step: 'Step {number} of {count}',
  playAgain: 'Play again',
});
