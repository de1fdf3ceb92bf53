import { defineMessages } from '#shared/text/define-messages.ts';

/** The shop for one person. */
export const t = defineMessages({
  welcome: '<b>You are node <name>{node}</name></b>, one of {nodes, number} servers of an online shop.',
  design: '<b>Design the shop.</b> In a partition, CP may not serve you, and AP may be wrong.',
  designed: '<b>The shop will run your design.</b> You can change it until you open.',
  warmUp: '<b>Try an errand</b> while the network is healthy.',
  warmedUp: '<b>Now cut the network.</b> Your node is in A, the smaller group. The shelves are refilled.',
  shop: '<b>Run all four errands.</b> A bot in B shares your gift card.',
  othersShop: '<b>The bots are shopping too.</b> Compare the two sides in the overview.',
  healed: '<b>The network is back.</b> Was what the shop told you true?',
  replaying: 'All errands are being replayed on the other designs.',
  failed: 'Couldn’t replay the errands. Play the round again.',
  receipt:
    '<b>Read your receipt.</b> {kind, select, availability {Your shop gave up availability.} consistency {Your shop gave up consistency.} both {Your shop gave up availability for some features, and consistency for others.} other {The cut did no harm this time.}}',
  compared:
    '<b>The costs decide which design is best.</b> What if {feature, select, stock {an oversold item} card {an overdrawn coin} price {a stale price} other {a late review}} cost €{cost, number}?',
  finished: '<b>Choose CP or AP per feature,</b> by how often each goes wrong, and what that costs.',
  'action.design': 'Design the shop',
  'action.open': 'Open the shop',
  'action.again': 'Shop again',
  'action.compare': 'Compare designs',
  'action.cost': 'Change the cost',
});
