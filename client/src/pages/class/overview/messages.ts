import { defineMessages } from '#shared/text/define-messages.ts';

/** The overview on a class's page. */
export const t = defineMessages({
  failed: 'Couldn’t load the class’s results. Check your connection and try again.',

  'missed.text':
    '{count, plural, one {The question} other {The questions}} with the most wrong answers at first, and the commonest mistake.',
  'missed.noAnswers':
    'Once your class has answered some questions, those with the most wrong answers appear here.',
  'missed.ownQuestion': 'Your own question',
  'missed.case': 'Practice case',
  'missed.none': 'Nearly everybody got every question right.',
  'missed.wrong': 'Commonest wrong answer:',
  'missed.right': 'Right answer:',
  'missed.withMistake': '{answer}, but with a mistake in the details',
  'missed.anyRight': 'A right answer',
  'missed.watch': 'Watch the answer',
  share: '{count, number} of {total, number}',
  action: '{title}: {action}',

  'next.label': 'Next: meeting {number, number} · {minutes, number} minutes',
  'next.begun': 'Under way: meeting {number, number} · {minutes, number} minutes in all',
  'next.planLabel': 'Next: {minutes, number} minutes',
  'next.planBegun': 'Under way: {minutes, number} minutes in all',
  'next.round': 'live round',
  'next.minutes': '{minutes, number} min',
  'next.done': 'taught',
  'next.left-out': 'left out',
  'next.running': 'stopped here',
  'next.plan': 'Read the plan',
  'next.change': 'Change the plan',
  'next.took': 'See how long each part took',
  'next.rehearse': 'Rehearse',
  'next.start': 'Start meeting {number, number} in this class',
  'next.skip': 'Skip to meeting {number, number}',
  'next.planDone': 'The class has reached the end of “{title}”',
  'next.doneTitle': 'The core course is complete',
  'next.endTitle': 'The class has reached the end of the core course',
  'next.doneText':
    'You can teach any other lesson in this class. When you no longer need it, end it under Settings.',
  'next.lessons': 'Choose another lesson',
  'skipped.title':
    '{count, plural, one {# earlier part was} other {# earlier parts were}} not taught in this class',
  'skipped.teach': 'Teach now',

  'held.other': 'Outside the core course',
  'held.students': '{count, plural, one {# student} other {# students}} took part',
  'held.skipped': 'skipped: {parts}',
  'held.send': 'Send to absent students',
  'held.homework': 'Set as homework',
  question: 'Question',
  askedAgain: 'Asked again',
  'score.one': '{right, number} of {total, number} right at first',
  'score.several': '{right, number} of {total, number} answers right at first',
  'score.goal': '{right, number} of {total, number} reached the goal',
  'score.none': 'No marks',

  'send.link': 'Link to the replay',
  'send.linkText': 'It plays the class from the start of this meeting, without names or marks.',
  'send.local': 'This link works only on this computer, so send the file instead.',
  'send.temporary': 'This link works only until sharing stops, so send the file instead.',
  'send.members':
    'This server has a password, so the link opens only in a browser that has joined this class. Send the file to everybody else.',
  'send.file': 'The story as a file',
  'send.fileText': 'This meeting in words and pictures. It opens in any browser, without a network.',
  'send.slides': 'Include the slides that were shown',
  'send.missingPdf': 'This browser doesn’t have “{name}”. Without it, the file only names those slides.',
  'send.drawing': 'Preparing the slides: {done, number} of {count, number}',
  'send.cancel': 'Cancel',
  'send.notDrawn':
    '{count, plural, one {Couldn’t draw # slide} other {Couldn’t draw # slides}}. The file says which are missing.',
  'send.measuring': 'Measuring the file…',
  'send.size': 'With {count, plural, one {# slide} other {# slides}}, the file will be about {size}.',
  'send.sizeUnknown': 'Couldn’t measure the file. Check your connection.',
  'send.save': 'Save the file',
});
