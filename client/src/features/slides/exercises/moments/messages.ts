import { defineMessages } from '#shared/text/define-messages.ts';

/** The exercise in which students place the moment at which each request took effect. */
export const t = defineMessages({
  action: '{client} {isWrite, select, true {writes} other {reads}} <b>{value}</b>',
  position: 'Moment {slot}, between {from} and {until}. The copy holds {held}.',
  instruction: 'Drag the dots to explain every read.',
  send: 'Yes, like this',
  impossible: 'Impossible',
  unsent: 'You moved a dot. Answer again.',
  own: 'Your moments',
  solution: 'These moments work',
  noSolution: 'Wherever the dots go, some read is wrong',
  mismatch: 'copy holds {held}',
  counts: 'You said',
  yes: 'Yes',
  solved: 'Yes, with right moments',
  misplaced: 'Yes, with wrong moments',
});
