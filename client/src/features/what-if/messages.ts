import { defineMessages } from '#shared/text/define-messages.ts';

/** Trying faults on a copy of a lesson’s cluster. */
export const t = defineMessages({
  title: 'What if?',
  onCopy: 'What if? (on a copy)',
  preparing: 'Copying the cluster…',
  copy: 'This is a copy of the lesson’s cluster. The lesson, its votes and its grades stay as they are.',
  writes: 'After each fault, a client on each side tries to write.',
  full: 'This copy has had enough changes. Undo one, or go back to the lesson and start again.',
  back: 'Back to the lesson',
});
