import { defineMessages } from '#shared/text/define-messages.ts';

/** The panel beside the picture while the class merges. */
export const t = defineMessages({
  'pairs.open': '{count, plural, one {pair is} other {pairs are}} choosing',
  'pairs.settled': '{count, plural, one {cell} other {cells}} settled',
  'pairs.conflicting': '{count, plural, one {conflicts} other {conflict}} again',
  'pairs.rest': '{count, plural, one {# more cell waits} other {# more cells wait}} for a rule.',
  'pairs.none': 'No student has a disputed cell.',
  'example.all-mine': '<b><name>{names}</name></b> {count, plural, =2 {both} other {all}} said “mine”.',
  'example.all-yours': '<b><name>{names}</name></b> {count, plural, =2 {both} other {all}} said “yours”.',
  'example.choosing': '<b><name>{names}</name></b> are choosing.',
  'example.mixed': '<b><name>{names}</name></b> chose differently.',
  'example.agreed': '<b><name>{names}</name></b> agreed: <name>{keeper}</name> keeps it.',
  'example.alone': '<b><name>{names}</name></b> chose alone: <name>{keeper}</name> keeps it.',

  paid: 'Who paid for the rule?',
  'paid.lost': '<name>{group}</name> lost {count, plural, one {# cell} other {# cells}}',
  'paid.pairs': 'Pairs settled {count, number} more.',
});
