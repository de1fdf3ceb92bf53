import { formatList } from '#shared/text/lists.ts';
import { t } from './messages.ts';

const NAMED_MAX = 4;

/** A few nodes by name, or many by their number. */
export function nodesLabel(nodes: readonly string[]): string {
  return nodes.length > NAMED_MAX ? t('nodes', { count: nodes.length }) : formatList(nodes, 'commas');
}
