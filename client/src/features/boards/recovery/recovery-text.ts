import type { Recovery } from '#shared/analysis/network/recovery.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { downNodesText } from '../down-nodes/down-text.ts';
import { t } from './messages.ts';

/** `text`: the board's own sentence about what works again. */
export function recoveryText(text: string, recovery: Recovery): HeadlineText {
  const { leader, isFailover, isWholeClass } = recovery;
  const term = t(isFailover ? 'term.failover' : 'term.recovered');
  const down = downNodesText(recovery.down);
  if (leader === null) return { text, tone: 'ok', term, detail: joinSentences(t('nodes'), down) };
  const cause = isFailover ? 'failover' : 'leader';
  const detail = isWholeClass
    ? t(`${cause}.all`, { leader })
    : t(`${cause}.some`, { leader, groups: formatList(recovery.groups) });
  return { text, tone: 'ok', term, detail: joinSentences(detail, down) };
}
