import { OBSTACLES } from '#shared/analysis/network/kinds.ts';
import type { Finding } from '#shared/analysis/review/model.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { t } from './messages.ts';

/** A wall has room for this many reasons. */
const REASONS_MAX = 2;

/** What the wall can say of a group. The boards' own headlines tell of lost, stale and conflicting values. */
const GROUP_REASONS = [
  ...OBSTACLES,
  'deposed-leader',
  'old-leader',
  'leader-not-found',
  'uncovered-slots',
  'other-replica',
  'unreachable-server',
  'interrupted',
  'delayed',
] as const;

/** One sentence for each reason, those that harmed most requests first. */
export function groupsText(groups: Finding['groups']): string {
  const named = groups
    .filter(({ name }) => name !== '')
    .map((group) => (group.reason === 'ignored-votes' ? { ...group, reason: 'no-route-to-leader' } : group));
  const reasons = new Set(named.toSorted((a, b) => b.harmed - a.harmed).map(({ reason }) => reason));
  const sentences = [...reasons]
    .flatMap((reason) => GROUP_REASONS.filter((worded) => worded === reason))
    .slice(0, REASONS_MAX)
    .map((reason) => {
      const names = named.filter((group) => group.reason === reason).map(({ name }) => name);
      return t(`group.${reason}`, { groups: formatList(names) });
    });
  return joinSentences(...sentences);
}
