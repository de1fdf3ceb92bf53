import type { GroupAccount } from '#shared/analysis/network/account.ts';
import { t } from './messages.ts';

/** What a group can do in free play. Writes come first, and reads are mentioned where they fare differently. */
export function groupStatusText({ ability, reads }: Pick<GroupAccount, 'ability' | 'reads'>): string {
  if (ability === 'partly') return t('status.partly');
  if (ability === 'cannot' || ability === 'not yet')
    return t(reads === 'all' ? 'status.onlyReads' : 'status.no');
  if (reads === 'some' || reads === 'none') return t('status.someReads');
  if (ability === 'can') return t('status.yes');
  return t(reads === 'all' ? 'status.reads' : 'status.unknown');
}
