import { defineMessages } from '#shared/text/define-messages.ts';

/** The menu, and the dialogs that it opens. */
export const t = defineMessages({
  'group.teach': 'Teach',
  'group.room': 'The room',
  'group.class': 'This class',
  'menu.results': 'Results and marks',
  'menu.plan': 'Teaching plan',
  'menu.end': 'End class',
  'menu.saved': 'Everything is saved. Next time, open your private link to continue.',
  'menu.replay': 'Replay',
  'menu.challenge': 'Set a coding challenge',
  'menu.restart': 'Restart lesson',
  'menu.ask': 'Ask your own question',
  'menu.join': 'Show the class code',
  'menu.privateLink': 'Save your private link',
  'menu.interview': 'Interview questions',
  'menu.guide': 'Manual',

  'finish.title': 'Before you go',
  'finish.link':
    'This browser may forget your class before the next meeting. Then only the private link opens it.',
  'finish.linkSaved': 'Your private link opens this class in any browser.',
  'finish.keep': 'Will you need the marks at the end of term?',
  'finish.classPage': 'The class’s page has the marks, and a file for students who were absent.',
  'finish.leave': 'Go to the class’s page',

  'language.missing':
    'This lesson is not available in {language}. The wall and console switch to it after the lesson.',
  'language.onRestart':
    'This lesson continues in {current}. Restart it to teach it in {language}. Otherwise, your choice applies after the lesson.',
  'language.kept': 'This lesson has started in {language}. Another language applies after the lesson.',

  'extraTime.title': 'Give more time',
  'extraTime.effect':
    'The student gets {factor} times as long for every turn and decision, for the rest of this class. The wall does not show it.',
  'extraTime.nobody': 'No student has joined yet.',
  'extraTime.student': 'Student',
  'extraTime.choose': 'Choose a student…',
  'extraTime.give': 'Give',
  'extraTime.given': '<b><name>{name}</name></b> has more time.',
  'extraTime.takeBack': 'Take back',

  'discard.title.restart': 'Restart this lesson?',
  'discard.title.another': 'Switch to another lesson?',
  'discard.title.free-play': 'Leave the lesson for free play?',
  'discard.text':
    '“{title}” is not finished, and you can’t return to this step. Students stay in the class, and their answers are kept under “Marks”.',
  'discard.confirm.restart': 'Restart',
  'discard.confirm.another': 'Switch lesson',
  'discard.confirm.free-play': 'Start free play',
  'discard.cancel': 'Continue the lesson',
});
