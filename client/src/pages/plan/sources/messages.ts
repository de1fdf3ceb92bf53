import { defineMessages } from '#shared/text/define-messages.ts';

/** Where a plan and its own lessons are kept, and why they could not be saved or opened. */
export const t = defineMessages({
  savedInClass: 'Saved in the class',
  saving: 'Saving…',
  notSaved: 'Not saved',
  'class.locked':
    'This browser does not have the key of that class. Open the class’s private link first, and then try again.',
  'class.unreachable': 'Couldn’t reach the server. Check your connection and try again.',
  'class.replaced': 'The class now follows another plan. Reload this page to change that one.',
  'class.taught': '“{title}” has been taught in this class, so it stays as it is.',
  'class.notSaved': 'Your changes are not saved. {reason}',
  'lesson.invalid': '{file} is not a complete lesson: {reason}',
  'lesson.notStored': 'Couldn’t keep {file}, because the browser’s storage is full or blocked.',
});
