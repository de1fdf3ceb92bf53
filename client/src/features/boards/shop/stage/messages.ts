import { defineMessages } from '#shared/text/define-messages.ts';

/** The shop’s words that only the wall and the console need. */
export const t = defineMessages({
  'design.count':
    '{count, plural, =0 {Choose on your phone.} one {# design is in.} other {# designs are in.}} The majority decides each feature of our shop.',
  'design.count.alone':
    '{count, plural, =0 {Choose under “My node”.} other {Your design is in.}} You decide each feature of the shop.',
  open: 'Your shop is open.',
  errands:
    '{count, plural, =0 {Try the four errands on your phone.} one {# errand so far, and it was served.} other {# errands so far, all served.}}',
  'errands.alone':
    '{count, plural, =0 {Try the four errands under “My node”.} one {# errand so far, and it was served.} other {# errands so far, all served.}}',
  cut: 'The network is cut. Go shopping!',
  'cut.detail': 'Shelves and gift cards are full again, and everybody has four new errands.',
  serving: 'The network is cut, and the shop looks fine.',
  blocked: 'The shop cannot serve every customer in {sides}.',
  'blocked.all': 'The shop cannot serve every customer.',
  'blocked.detail':
    '{features} {only, select, stock {is} other {are}} CP, and {sides} {count, plural, one {has} other {have}} no majority.',
  'blocked.noRoute':
    '{features} {only, select, stock {is} other {are}} CP, and {sides} cannot reach the leader.',
  'blocked.tooFew': '{features} {only, select, stock {is} other {are}} CP, and too few nodes are running.',
  'blocked.ap': 'The AP features answer from each side’s own copy.',
  failing: '{count, plural, one {# errand was} other {# errands were}} not served.',
  failedEarlier: '{count, plural, one {# errand was} other {# errands were}} not served earlier.',
  down: 'The shop is closed in {sides}.',
  'down.detail': 'No node is running there.',
  'recovered.all': 'The shop is serving every group again.',
  'recovered.some': 'The shop is serving {sides} again.',
  healed: 'The network is healed.',
  'healed.detail': 'The copies merge into one shop. Was every answer true?',
  replayFailed: 'The replays failed, so it is not known how much of this the cut caused.',
  'status.yes': 'Open',
  'status.partly': 'Partly open',
  'status.no': 'Closed',
  warehouses: 'in {count, number} warehouses',
  votes: '{count, number} of {total, number} chose it',
  price: '<b>{price}</b>',
  stars: '{count, plural, =0 {–} other {<b>{stars, number}</b>}}',
  left: 'left:',
  cardsUsed: '<b>{count, number}</b> used',
  closed: '<b>closed</b>',
  sawPrice: '<b>{count, number}</b> saw this price',
  sawOldPrice: '{count, plural, =0 {This price is out of date} other {<b>#</b> saw this old price}}',
  sharedCards: '{sides} used {count, plural, one {the same card} other {the same <b>#</b> cards}}',
  'confirmed.review': '<b>{count, number}</b> posted',
  'confirmed.stock': '<b>{count, number}</b> reserved',
  'confirmed.card': '<b>{count, number}</b> paid',
  soldOut: '<b>{count, number}</b> told “sold out”',
  declined: '<b>{count, number}</b> told “card used”',
  waiting: '<b>{count, number}</b> waiting',
  'total.cp': 'All CP',
  'total.ap': 'All AP',
  'total.class': 'Our shop',
  'total.class.alone': 'Your shop',
  'total.best': 'Cheapest{count, plural, =0 {} other { (# of you found it)}}',
});
