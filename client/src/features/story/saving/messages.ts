import { defineMessages } from '../../../text/define-messages.ts';

/** Keeping a story, and coming back to it. */
export const t = defineMessages({
  save: 'Save my class',
  saveClass: 'Save the class',
  saving: 'Preparing the file…',
  saved: 'Your class is in your downloads. It opens without a network.',
  saveFailed: 'Couldn’t prepare the file. Check your connection, then try again.',
  'returning.title': 'Welcome back, <name>{name}</name>',
  'returning.text': 'Your class has your strokes, answers and marks.',
  footer: 'Saved from Quorum Call. This file needs no network.',
  watch: 'Watch my class',
  watchClass: 'Watch the class',
});
