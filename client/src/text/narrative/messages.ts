import { defineMessages } from '#shared/text/define-messages.ts';

/** The narrator's sentences, for the wall, the guide, screen readers, the replay and the report. */
export const t = defineMessages({
  'phase.connected': 'Connected',
  'phase.down': 'Nodes down',
  'phase.cut': 'Cut',
  'phase.refused': 'Unavailable',
  'phase.diverged': 'Diverged',
  'phase.healed': 'Healed',
  'phase.conflict': 'Conflict',
  'phase.merged': 'Merged',

  sides: '{count} sides',
  more: '{count} more',
  sentWrite: '{request} from {side}',

  connected:
    '{nodes, plural, =1 {The only node is running} other {All # nodes are connected}}, and {confirmed, plural, =0 {no write has been confirmed yet} one {# write has been confirmed} other {# writes have been confirmed}}.',
  connectedWithLosses:
    '{nodes, plural, =1 {The only node is running} other {All # nodes are connected}}, but {lost, plural, one {# confirmed write was} other {# confirmed writes were}} lost.',
  'unavailable.not yet':
    '{nodes, plural, =1 {The only node is running} other {All # nodes are connected}}, but the cluster cannot write yet.',
  'unavailable.cannot':
    '{nodes, plural, =1 {The only node is running} other {All # nodes are connected}}, but the cluster cannot write.',
  'unavailable.no-quorum':
    '{nodes, plural, =1 {The only node is running} other {All # nodes are connected}}, but the cluster cannot write without a quorum.',

  allDown: 'No node is running.',
  'someDown.unknown': '{down} {count, plural, one {is} other {are}} not running.',
  'someDown.can': '{down} {count, plural, one {is} other {are}} not running, and the rest can write.',
  'someDown.partly':
    '{down} {count, plural, one {is} other {are}} not running, and the rest can write some keys.',
  'someDown.not yet':
    '{down} {count, plural, one {is} other {are}} not running, and the rest cannot write yet.',
  'someDown.cannot': '{down} {count, plural, one {is} other {are}} not running, and the rest cannot write.',
  'someDown.no-quorum':
    '{down} {count, plural, one {is} other {are}} not running, and the rest cannot write without a quorum.',

  linksCut: 'Some links are cut, but the running nodes are still connected through the others.',
  partitioned: 'The network is partitioned into {sides}.',
  abilities: 'The network is partitioned: {clauses}.',
  twoAbilities: 'The network is partitioned: {first}, and {second}.',
  'ability.can': '{sides} can write',
  'ability.partly': '{sides} can write some keys',
  'ability.not yet': '{sides} cannot write yet',
  'ability.cannot': '{sides} cannot write',
  'ability.no-quorum': '{sides} cannot write without a quorum',
  'ability.independent': '{sides} can write independently',
  tallies: '{clauses}.',
  tally: '{sides} confirmed {confirmed} of {writes, plural, one {# write} other {# writes}}',
  tallyWithoutQuorum:
    '{sides}, without a quorum, confirmed {confirmed} of {writes, plural, one {# write} other {# writes}}',

  splitBrain: 'Split brain: {explanation}',
  twoWriters:
    '{first} confirmed {firstCount, plural, one {# write} other {# writes}} to {key} and {second} confirmed {secondCount}, each without asking the other.',
  threeWriters:
    '{first} confirmed {firstCount, plural, one {# write} other {# writes}} to {key}, {second} confirmed {secondCount}, and {third} confirmed {thirdCount}, each without asking the others.',
  manyWriters: '{count} sides have each confirmed their own writes to {key}.',
  soldTwice:
    '{seats} {count, plural, one {has} other {have}} been sold {sides, plural, =2 {on both sides} other {on more than one side}}.',
  promisedTwice:
    '{cells, plural, one {# cell has} other {# cells have}} been promised {sides, plural, =2 {on both sides} other {on more than one side}}.',

  keysDiffer: 'The network has healed, but the copies of {keys} still differ.',
  cellsDiffer:
    'The network has healed, but the copies of {cells, plural, one {# cell} other {# cells}} still differ.',
  rivalBuyersHealing:
    'The network has healed, but {seats} {count, plural, one {has} other {each have}} more than one buyer.',
  rivalBuyers:
    'The copies conflict: {seats} {count, plural, one {has} other {each have}} more than one buyer.',
  cellConflicts: 'The cells that were promised twice hold conflicting versions, which somebody must merge.',
  someConflict: 'Some copies of {key} hold conflicting versions.',
  twoVersions:
    'The copies of {key} hold 2 conflicting versions, {first} and {second}, which somebody must merge.',
  manyVersions: 'The copies of {key} hold {count} conflicting versions, which somebody must merge.',

  unaccounted:
    'The network is connected, but we can’t tell whether {writes, plural, one {# confirmed write was} other {# confirmed writes were}} kept.',
  lost: 'After the heal, {count, plural, one {# confirmed write was} other {# confirmed writes were}} lost.',
  lostListed:
    'After the heal, {count, plural, one {# confirmed write was} other {# confirmed writes were}} lost: {examples}.',
  untested: 'The network has healed, and nobody wrote during the partition.',
  caughtUp: 'After the heal, the copies caught up, and no confirmed write was lost.',
  lateWrite: 'After the heal, {late} arrived late and replaced {replaced}. Nothing was lost.',
  unknownLateWrite:
    'After the heal, an unconfirmed write arrived late and replaced {replaced}. Nothing was lost.',
  splitBrainOver: 'After the heal, the copies agreed. Until then, the sides could give different answers.',
  overwritten:
    'After the heal, {winner} replaced {replaced}, as it would on one copy. The harm came earlier: the sides could give different answers.',
  cellsMerged:
    'The versions of the cells were merged, and {count, plural, =0 {no confirmed write was} one {# confirmed write was} other {# confirmed writes were}} lost.',
  merged: 'The versions of {key} were merged, and no confirmed write was lost.',
  mergedWithLosses:
    'The versions of {key} were merged, and {count, plural, one {# confirmed write was} other {# confirmed writes were}} lost: {examples}.',

  'verdict.lost': '{count, plural, one {# confirmed write was} other {# confirmed writes were}} lost.',
  'verdict.unaccounted': 'Some writes are unaccounted for.',
  'verdict.untested': 'Healed. Nothing was tested.',
  'verdict.healed': 'Healed. No confirmed write was lost.',
  'verdict.split-brain-over': 'The split brain is over.',
  'verdict.overwritten': 'At the heal, {winner}’s write replaced {loser}’s.',
  'verdict.merged': 'Merged, and no write was lost.',
  'verdict.merged-with-losses':
    'Merged, but {count, plural, one {# confirmed write was} other {# confirmed writes were}} lost.',
});
