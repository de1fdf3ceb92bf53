import type { DownNodes } from '#shared/boards/down-nodes.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';

/** What a board's nodes store. */
type Stored = 'strokes' | 'price' | 'records';

/** More nodes than this are counted. */
const NAMED_MAX = 3;

/** Empty if there are none. */
export function downNodesText(nodes: readonly string[]): string {
  const count = nodes.length;
  if (count === 0) return '';
  return count > NAMED_MAX ? t('counted', { count }) : t('named', { count, nodes: formatList(nodes) });
}

/** Which nodes are down, and what only they hold. */
export function downText({ nodes, onlyThere: held }: DownNodes, stored: Stored): string {
  return joinSentences(downNodesText(nodes), held > 0 && t(`only.${stored}`, { count: nodes.length, held }));
}

export function withDownNodes(
  headline: HeadlineText,
  down: DownNodes | undefined,
  stored: Stored,
): HeadlineText {
  return down === undefined
    ? headline
    : { ...headline, detail: joinSentences(headline.detail, downText(down, stored)) };
}
