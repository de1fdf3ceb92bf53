import { defineMessages } from '#shared/text/define-messages.ts';

/** The names of what a class's wall has shown. */
export const t = defineMessages({
  freePlay: 'Free play',
  fiveNodes: 'Five nodes',
  'step.cut': 'Cut',
  'step.result': 'Result',
  'step.takeaway': 'Summary',
  ending: 'The end of the meeting',
});
