import { defineMessages } from '../../../../text/define-messages.ts';

/** The shop’s words that only the wall and the console need. */
export const t = defineMessages({
  'design.count':
    '{count, plural, =0 {Choose on your phone.} one {# design is in.} other {# designs are in.}} The majority decides each feature of our shop.',
  open: 'Your shop is open.',
  errands:
    '{count, plural, =0 {Try the four errands on your phone.} one {# errand so far, and no error.} other {# errands so far, and no error.}}',
  cut: 'The network is cut. Go shopping!',
  'cut.detail': 'Shelves and gift cards are full again, and everybody has four new errands.',
  serving: 'The network is cut, and the shop looks fine.',
  blocked: 'The shop is turning customers away in {sides}.',
  'blocked.all': 'The shop is turning customers away.',
  'blocked.detail': 'Without a majority, CP gives no answer: {features}.',
  'blocked.noRoute': 'Without a route to the leader, CP gives no answer: {features}.',
  failing: '{count, plural, one {# errand has} other {# errands have}} failed.',
  healed: 'The network is healed.',
  'healed.detail': 'The copies merge into one shop. Was every answer true?',
  replayFailed: 'The replays failed, so it is not known how much of this the cut caused.',
  'status.yes': 'Open',
  'status.partly': 'Partly open',
  'status.no': 'Closed',
  warehouses: 'in {count, number} warehouses',
  votes: '{count, number} of {total, number} chose it',
  stars: '{stars, number}',
  left: '{left, number} left',
  'confirmed.price': '<b>{count, number}</b> looked',
  'confirmed.review': '<b>{count, number}</b> posted',
  'confirmed.stock': '<b>{count, number}</b> reserved',
  'confirmed.card': '<b>{count, number}</b> paid',
  soldOut: '<b>{count, number}</b> “sold out”',
  declined: '<b>{count, number}</b> short of coins',
  waiting: '<b>{count, number}</b> waiting',
  'total.cp': 'All CP',
  'total.ap': 'All AP',
  'total.class': 'Our shop',
  'total.best': 'Cheapest{count, plural, =0 {} other { (# of you found it)}}',
});
