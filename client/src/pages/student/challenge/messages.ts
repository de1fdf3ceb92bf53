import { defineMessages } from '#shared/text/define-messages.ts';

export const t = defineMessages({
  classRun: 'Test also runs your program on the teacher’s network.',
  idle: 'Edit the program below and press Test. The wall shows its result, but not your name or code.',
  running: 'Running your program for the wall…',
  sending: 'Sending your run…',
  onWall: 'On the wall: {score}.',
  notSent: 'This version isn’t on the wall. {reason}',
  tooLarge: 'Its replies are too large.',
  refused: 'The server didn’t accept its run. Reload the page and press Test again.',
  noWorker: 'It couldn’t be run. Check your connection and press Test again.',
});
