import { defineMessages } from '../../text/define-messages.ts';

/** The header of a class that runs in one tab. */
export const t = defineMessages({
  myResults: 'My results',
  startOver: 'Start over',
  startOverTitle: 'Start over?',
  startOverText: 'This deletes the current run from your browser and starts a new one.',
  startOverConfirm: 'Delete it and start over',
  cancel: 'Cancel',
});
