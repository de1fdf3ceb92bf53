import { defineMessages } from '#shared/text/define-messages.ts';

/** The frame of a class that runs in one tab. */
export const t = defineMessages({
  home: 'Start page',
  freePlay: 'Free play',
  screens: 'Screens',
  wall: 'Wall',
  console: 'Console',
  phones: 'Phones',
  phoneTitle: 'Phone {number, number}',
  controls: 'Controls',
  allControls: 'All controls',
  backToLesson: 'Back to the lesson',
  backToWall: 'Back to the wall',
  backToConsole: 'Back to the console',
  myResults: 'My results',
  startOver: 'Start over',
  startOverTitle: 'Start over?',
  startOverText: 'This deletes the current run from your browser and starts a new one.',
  startOverConfirm: 'Delete it and start over',
  cancel: 'Cancel',
});
