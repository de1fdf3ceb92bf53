import { defineMessages } from '#shared/text/define-messages.ts';

/** The console’s buttons and notes while something covers the wall. */
export const t = defineMessages({
  poll: 'Your poll',
  'poll.waits':
    '{beneath, select, lesson {The lesson waits while your poll is on the wall.} round {The round stays at its step while your poll is on the wall.} other {Your poll covers the cluster on the wall.}}',
  'poll.reveal': 'Show the poll’s answers',
  'poll.again': 'Discuss and vote again',
  'poll.dismiss':
    '{beneath, select, lobby {Back to the lobby} lesson {Back to the lesson} round {Back to the round} other {Back to the cluster}}',

  'quiz.waits':
    '{beneath, select, lesson {The lesson waits while this is on the wall.} round {The round stays at its step while this is on the wall.} other {This covers the cluster on the wall.}}',
  'quiz.marks':
    '{pointFor, select, first {Showing the answer marks each student’s first answer.} last {Showing the answer marks each student’s last answer.} other {Any answer earns the point.}}',
  'quiz.noMarks': 'Asking again changes no mark.',
  'quiz.reveal': 'Show the answer',
  'case.another': 'Another case',

  'pause.text':
    'Show your own slides now, for about {minutes, plural, one {# minute} other {# minutes}}. The wall shows their title, and the phones say “Look up”.',
  'pause.arriving':
    '{count, plural, one {# student is} other {# students are}} in the class. The wall shows the class code until you go on.',
  'pause.return': 'Back to your slides',
  'pdf.nextPage': 'Next slide',
  'pdf.ask': 'Ask about this slide',
  'pdf.place': 'Slide {page} · this part has {first} to {last}',
  'pdf.step': 'Step {step} of {count}',
  'pdf.next': 'Next',
  'pdf.end': 'The plan ends here.',
  'pdf.cannotDraw':
    'Couldn’t draw this page, so the wall shows the title. If other pages fail too, reload the console.',

  forward: 'Forward to “{step}”',
  return: 'Return to “{step}”',
  lookingBack: 'You are looking back.',
  'lookingBack.text':
    'The wall shows the end of the step “{step}”. Nothing is undone, and the phones stay as they are.',
  'earlier.text': 'The class is at “{place}”. Nothing is undone.',
  'earlier.nothingUndone': 'Nothing is undone.',
  'earlier.returnToNow': 'Return to where the class is',
  'earlier.voteOpen': 'The vote is still open on the phones.',
  'earlier.withdraw': 'Withdraw the question',
  'earlier.missingPdf':
    'This browser does not have “{name}”, so the wall shows only the title of these slides.',
  'pastMoment.text': 'The wall shows the cluster as it was at {at}. Nothing is undone.',

  blank: 'The wall is blank',
  'blank.text': 'The next press only shows it again. The phones stay as they are.',
  'blank.end': 'Show the wall again',

  saved: 'Finished for today',
  'saved.text': 'The wall sums up the meeting, and says that the class is saved. You can close this page.',
  'saved.continue': 'Continue the class',
});
