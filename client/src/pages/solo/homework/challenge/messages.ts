import { defineMessages } from '#shared/text/define-messages.ts';

/** A challenge as homework. */
export const t = defineMessages({
  how: '<b>Homework.</b> Your program is saved in this browser. When you are done, hand it in.',
  otherProgram: 'You have another program for this challenge under Coding challenges. It isn’t handed in.',
  copyProgram: 'Copy it here',
  replaceTitle: 'Replace your homework’s program?',
  untested: 'You haven’t tested this version of your program. It will be listed as not tested.',
  tested: 'Your program’s test result: {verdict}.',
  tooLong: 'A program can have at most {max} characters. Shorten yours to hand it in.',
  aboutFile: 'The file has your name, your program and its test result. Nothing is sent automatically.',
  dialog: 'Your homework',
});
