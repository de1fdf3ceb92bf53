import { listText, sampleText } from '../../../../shared/describe/lists.ts';
import { valueText } from '../../../../shared/describe/values.ts';
import { shorten } from '../../../../shared/scene/values.ts';
import type { Stake } from '../../../../shared/teaching/merge/round.ts';
import type { MergeView } from '../../../../shared/wire/merge.ts';

const LISTED_MAX = 3;

function lossText(loses: readonly Stake[]): string {
  return sampleText(
    loses.map(({ label }) => `“${shorten(label)}”`),
    LISTED_MAX - 1,
  );
}

/** Text of a merge on the wall and the dashboard. */
export const mergeWords = {
  section: 'Merge together',
  question: (key: string): string => `The versions of “${key}” conflict. What should stay?`,
  proposed: (count: number, of: number): string => `${count} of ${of} proposed`,
  options: { class: 'The class', latest: 'Last write wins', union: 'Union (keep all)' },
  keep: 'stays',
  drop: 'goes',
  votes: (count: number): string => `${count} to keep`,
  removed: 'removed',
  more: (count: number): string => `and ${count} more`,
  losses: 'Confirmed writes lost',
  loses: (loses: readonly Stake[]): string => (loses.length === 0 ? 'none' : lossText(loses)),
  waiting: 'Propose on your phone',
  version: (number: number): string => `Version ${number}`,
  discarded: {
    section: 'After the heal',
    headline: 'Nothing to merge: the system has already chosen.',
    kept: 'Kept',
    lost: 'Confirmed, then lost',
    replaced: 'Confirmed, then replaced',
    told: (node: string): string => `${node} wrote it and was told OK`,
  },
  result: ({ writes, confirmed, keep, loses }: Extract<MergeView, { phase: 'written' }>): string => {
    if (confirmed === 0) return 'The merge was sent, but has not been confirmed.';
    if (writes > 1)
      return `${confirmed} of ${writes} different merges succeeded. A merge is a write too, so merges can conflict.`;
    const kept =
      keep.length === 0
        ? 'nothing'
        : listText(
            keep.map((item) => shorten(valueText(item))),
            2 * LISTED_MAX,
          );
    return `The class’s merge kept ${kept}. It lost ${loses.length === 0 ? 'no confirmed write' : lossText(loses)}.`;
  },
} as const;
