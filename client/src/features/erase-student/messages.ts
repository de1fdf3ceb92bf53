import { defineMessages } from '#shared/text/define-messages.ts';

/** Erasing a student, from the console or from the class's settings. */
export const t = defineMessages({
  open: 'Erase',
  title: 'Erase this student?',
  text: 'This removes the student from the class, and permanently erases the name, student ID and marks in the ticked records.',
  several:
    'There is one record for each time that somebody joined. A record that is not ticked may be another student’s, so check it first.',
  records: 'Records',
  noId: 'no ID',
  entry: '{name} ({studentId}), {answers, plural, one {# answer} other {# answers}}',
  formerEntry: '{name} ({studentId}), {answers, plural, one {# answer} other {# answers}}, has left',
  cancel: 'Keep the marks',
  confirm: '{count, plural, one {Erase # record} other {Erase # records}}',
  done: '{name} was erased.',
  'partly.title': 'Some records remain',
  'partly.text': '{count, plural, one {# record was} other {# records were}} erased. The class still has:',
  'onDisk.title': 'A copy remains on the server',
  'onDisk.text':
    'Nobody can see the data here any more, but the server’s database, Redis, still has it in a file. Ask whoever runs the server to rewrite Redis’s append-only file.',
  close: 'Done',
  left: 'This student has left the seat. You can erase them in the class’s settings.',
});
