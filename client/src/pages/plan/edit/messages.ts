import { defineMessages } from '#shared/text/define-messages.ts';

/** Changing a plan. */
export const t = defineMessages({
  heading: 'Change the plan',
  title: 'Title of the plan',
  done: 'Done',
  tooLong: 'This is {length, number} characters long. Shorten it to {max, number} or fewer.',
  notMinutes: 'Enter a whole number from 1 to {max, number}.',

  up: 'Move up',
  down: 'Move down',
  moved: 'Moved to place {place, number} of {count, number}.',
  remove: 'Remove',
  removed: 'Removed “{title}”.',
  undo: 'Undo',
  added: 'Added “{title}”.',
  addLesson: 'Add that lesson ({minutes, number} min)',
  moveLesson: 'Move that lesson before this part',

  fixed: 'The class has been taught this part, so it stays as it is.',
  pauseTitle: 'Topic',
  pauseMinutes: 'Minutes',
  pauseText: 'Show your own slides as you always do. The console waits until you go on.',
  preview: 'Preview',
  editLesson: 'Open in the lesson editor',
  editCase: 'Change the skill or level',
  editQuestion: 'Change the question',
  rightAnswer: 'Right answer: {answer}',

  add: 'Add a part',
  addBelow: 'It goes below the selected one.',
  addAtEnd: 'It goes at the end. Select a row to move, change or remove it.',
  full: 'A plan has at most {max, number} parts. Remove one, or make a second plan.',
  'add.part': 'Round or lesson…',
  'add.partText': 'Built in, or from your editor',
  'add.case': 'Practice case…',
  'add.caseText': 'Choose a skill and a level',
  'add.question': 'Your question…',
  'add.questionText': 'Write it now, and ask it in class',
  'add.pause': 'Your slides',
  'add.pauseText': 'Time for your own lecture',

  'dialog.part': 'Add a round or a lesson',
  'dialog.case': 'Practice case',
  'dialog.question': 'Your question',
  ownLessons: 'Your lessons',
  unfinished: 'It has a problem. Fix it in the lesson editor first.',
  caseText: 'This is an example. In class, the console draws a fresh case of this skill and level.',
  questionText:
    'Students see the question only when you ask it. If it has a right answer, it counts in their marks.',
  submit: 'Add to the plan',
  save: 'Save',
});
