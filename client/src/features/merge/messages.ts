import { defineMessages } from '#shared/text/define-messages.ts';

/** A merge on the wall and the dashboard. */
export const t = defineMessages({
  section: 'Merge together',
  question: 'The versions of “{key}” conflict. What should stay?',
  proposed: '{count} of {of} proposed',

  'options.class': 'The class',
  'options.latest': 'Last write wins',
  'options.union': 'Union (keep all)',

  keeps: 'Keeps: {items}',
  noItems: 'nothing',
  votes: 'Votes to keep',
  removed: 'removed',
  more: 'and {count} more',
  losses: 'Confirmed writes lost: {writes}',
  noLosses: 'none',
  waiting: 'Propose on your phone',
  version: 'Version {number}',

  'discarded.section': 'After the heal',
  'discarded.headline': 'Nothing to merge: the system has already chosen.',
  'discarded.kept': 'Kept',
  'discarded.lost': 'Confirmed, then lost',
  'discarded.replaced': 'Confirmed, then replaced',
  'discarded.told': '{node} wrote it and was told OK',

  'result.unconfirmed': 'The merge was sent, but has not been confirmed.',
  'result.several':
    '{confirmed} of {writes} different merges succeeded. A merge is a write too, so merges can conflict.',
  'result.kept': 'The class’s merge kept {items}.',
  'result.keptNothing': 'The class’s merge kept nothing.',
  'result.lost': 'It lost {writes}.',
  'result.lostNothing': 'It lost no confirmed write.',
});
