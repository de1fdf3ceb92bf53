import { defineMessages } from '#shared/text/define-messages.ts';

/** A practice case or a repeated question in class. */
export const t = defineMessages({
  inClass: 'Practice in class',
  secondVote: 'Discuss it with a neighbour, and answer again',
  send: 'Send',
  'status.choose': 'Choose, and press Send.',
  'status.tap': 'Tap an answer.',
  'status.unsent': 'Not sent yet.',
  'status.sending': 'Sending…',
  'status.offline': 'No connection. Trying again…',
  'status.received': 'Sent. You can still change it.',
  'status.closed': 'The vote is closed.',
  'status.noAnswer': 'You did not answer this case.',
  'status.marked': 'Your teacher will continue soon.',
  repeat: 'Once more. This changes no mark.',
});
