import { defineMessages } from '#shared/text/define-messages.ts';

/** The dialog of “Make this a lesson”, and the text of the lesson that it makes. */
export const t = defineMessages({
  preparing: 'Bots are playing your run…',
  failed: 'Couldn’t load this run. Check your connection and try again.',
  impossible: 'This run cannot be turned into a lesson: {reason}',
  noRequests: 'Nobody has sent a request yet. Send some, cause a fault, and try again.',
  taken:
    'The lesson has {steps, plural, one {# step} other {# steps}} from this run and a first question, which you can change. Students’ names are not copied.',
  leftOut:
    '{count, plural, one {# step was} other {# steps were}} left out to keep it short, so it may turn out differently.',
  shortened: 'Pauses of more than a minute were shortened.',
  open: 'Open in the editor',
  'lesson.title': '{hasFault, select, true {A fault in {system}} other {Requests to {system}}}',
  'lesson.question':
    '{isDuring, select, true {Which of the requests sent during the fault succeed?} other {Which of the requests succeed?}}',
  'lesson.choices.all': 'All of them',
  'lesson.choices.some': 'Only some of them',
  'lesson.choices.none': 'None of them',
  'lesson.read': 'Now {node} reads “{key}”. What does the read return?',
  'lesson.read.level': 'Now {node} reads “{key}” at consistency level {level}. What does the read return?',
  'lesson.read.other': 'Something else',
  'lesson.read.fresh': 'An answer that is up to date',
  'lesson.read.stale': 'A stale answer',
  'lesson.read.error': 'Nothing: not served',
  'lesson.decides': 'The replies that the requests received.',
  'lesson.hint': 'Ask the students who sent the requests what they saw.',
  'lesson.interview': 'What happens to requests in {system} when something fails?',
});
