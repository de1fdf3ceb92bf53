import { defineMessages } from '#shared/text/define-messages.ts';

/** The console’s way through the class’s plan. */
export const t = defineMessages({
  nextLesson: 'Next lesson: {title}',
  nextQuestion: 'Next: your question',
  nextCase: 'Next: a practice case',
  nextSlides: 'Next: your slides',
  nextMeeting: 'Start meeting {number}: {title}',
  nextPlan: 'Start “{title}”',
  endClass: 'End class and show what it learned',

  leaveOutNamed: 'Leave out: {title}',
  leaveOutPart: 'Leave out a part…',
  overview: 'Overview',
  'overview.key': 'All slides and parts (O)',
  catalogue: 'Another round or lesson…',
  'catalogue.title': 'Another round or lesson',
  anotherText: 'Students stay in the class; nobody has to join again.',

  bar: 'The plan and its clock',
  'bar.now': 'Now: {title}',
  'bar.next': 'Next: {title}',
  'bar.nextAfter': 'Next: {title}, after slide {slide, number}',
  'clock.planned': '{minutes, plural, one {# minute} other {# minutes}}, including time to join',
  'clock.rest': 'The rest takes about {minutes, plural, one {# minute} other {# minutes}}',
  'clock.minute': 'Minute {minute, number} of {minutes, number}',
  'clock.behind': '{minutes, number} min behind',
  'clock.ahead': '{minutes, number} min ahead',
  'clock.onTime': 'on time',
  'clock.ends': 'will end at about {time}',

  'spoiler.title': 'Show the earlier answer?',
  'spoiler.text': 'The class is repeating this. The wall would show the answer from last time.',
  'spoiler.cancel': 'Keep it hidden',
  'spoiler.confirm': 'Show it',
  'replace.title': 'Replace this class’s plan?',
  'replace.text':
    '{count, plural, one {This class’s plan has a question that you haven’t asked yet, and that the new plan doesn’t have. Replacing the plan deletes that question from this class.} other {This class’s plan has # questions that you haven’t asked yet, and that the new plan doesn’t have. Replacing the plan deletes those questions from this class.}}',
  'replace.cancel': 'Keep the class’s plan',
  'replace.confirm': 'Replace the plan',

  'file.title': 'Choose your lesson’s file',
  'file.text':
    'This browser doesn’t have your lesson “{title}”. Choose the file that you saved from the lesson editor, or choose another part in the overview.',
  'file.label': 'Lesson file',
});
