import { t } from './messages.ts';
import type { NodeView, NetworkView } from './network-view.ts';
import { groupLabel } from '../base/group-label.ts';
import { roleLabel } from './labels.ts';

/** A node in one line, for ears and for the text beside the picture: `n3, Group A, leader, term 4`. */
export function describeNode(
  node: NodeView,
  groups: NetworkView['groups'],
  name: string | undefined,
): string {
  const group = groups[node.group];
  return [node.id, name, group === undefined ? undefined : groupLabel(group.name), ...describeState(node)]
    .filter((part) => part !== undefined)
    .join(', ');
}

/** A node's role and state, without its name: `leader`, `term 4`. */
function describeState(node: NodeView): string[] {
  const parts: string[] = [];
  if (node.state === 'crashed') parts.push(t('crashed'));
  else {
    if (node.role !== '') parts.push(roleLabel(node.role));
    if (node.term !== null) parts.push(t('term', { term: node.term }));
    if (node.state === 'paused') parts.push(t('paused'));
  }
  if (node.isolated) parts.push(t('isolated'));
  if (node.siblings > 0) parts.push(t('conflict', { values: node.siblings }));
  if (node.seat === 'bot') parts.push(t('bot'));
  if (node.seat === 'away') parts.push(t('away'));
  return parts;
}
