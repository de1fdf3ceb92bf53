import { defineMessages } from '#shared/text/define-messages.ts';

/** The classes that this browser teaches, and the ways back into them. */
export const t = defineMessages({
  unnamed: 'Class of {date}',
  students: '{count, plural, one {# student} other {# students}}',
  lastTaught: 'last taught on {date}',
  next: 'next: {title}',
  stoppedIn: 'stopped in: {title}',
  courseDone: 'core course completed',
  courseEnd: 'at the end of the core course',
  planDone: 'completed: {title}',
  ended: 'ended',
  gone: 'This server doesn’t have this class. It has expired or was deleted, or you taught it on another server.',
  continue: 'Continue',
  continueMeeting: 'Continue meeting {number, number}',
  continueWithMeeting: 'Continue with meeting {number, number}',

  'choose.title': 'Teach in which class?',
  'choose.text': 'In the same class, students keep their class code and their marks.',
  'choose.continues': 'Continue this plan where the class stopped',
  'choose.afresh': 'Start the plan afresh in that class',
  'choose.new': 'Start a new class',
  'choose.newText': 'It gets its own class code and gradebook.',
});
