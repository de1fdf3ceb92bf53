import { defineMessages } from '#shared/text/define-messages.ts';

/** Coming back to a browser, and leaving it to the next person. */
export const t = defineMessages({
  welcome: 'Welcome back, <name>{name}</name>',
  welcomeUnnamed: 'Welcome back',
  classes: 'My classes',
  unreachable: 'Class <name>{code}</name>, which can’t be loaded right now',
  joinedAs: 'Joined as <name>{name}</name>',
  resume: 'Back to my class',
  notMe: 'Not <name>{name}</name>?',
  notMeUnnamed: 'Not you?',
  saveFirst: 'Save your class first. This browser won’t show your part in it again.',
  cancel: 'Cancel',
  'leave.title': 'Leave the class?',
  'leave.text':
    'Your teacher keeps your marks. To add to them, join again with the same name and student ID.',
  'leave.confirm': 'Leave',
  'erase.title': 'Erase your marks?',
  'erase.text':
    'This permanently erases your name, your student ID and the marks that you have earned since you last joined. To erase earlier marks too, ask your teacher.',
  'erase.confirm': 'Erase and leave',
  'erase.failed':
    'The server didn’t confirm that your marks are erased. Try again, or leave without erasing and ask your teacher.',
  'clear.title': 'Clear this browser?',
  'clear.text':
    'This removes the name, student ID, classes, programs and homework that are stored here. The teacher keeps the marks from class. Downloaded files stay.',
  'clear.confirm': 'Clear this browser',
  'clear.also': 'Shared computer: also remove my other classes, programs and homework',
  'clear.failed':
    'Couldn’t remove the homework. Press again to remove the rest, then clear this site’s data in the browser’s settings.',
  'takeover.title': 'Have you used this browser before?',
  'takeover.last': 'It was last used by <name>{name}</name>.',
  'takeover.text':
    'If that was somebody else, their student ID, classes, programs and homework are removed from it.',
  'takeover.same': 'That was me',
  'takeover.other': 'That was somebody else',
  'namesake.title': 'Have you joined this class before?',
  'namesake.text':
    'A student with this name or ID joined earlier and is offline. If that was you, you keep your votes and marks.',
  'namesake.yes': 'Yes, as <name>{name}</name>',
  'namesake.no': 'No, this is my first time',
});
