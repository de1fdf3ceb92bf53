import { t } from './messages.ts';
import type { BundleView } from './bundles.ts';
import type { NodeView, NetworkView } from './network-view.ts';
import { groupLabel, roleLabel } from './labels.ts';

/** A node in one line, for ears and for the text beside the picture: `n3, Group A, leader, term 4`. */
export function describeNode(node: NodeView, networkView: NetworkView, name: string | undefined): string {
  const group = networkView.groups[node.group];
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

/** A bundle in one line: `Links between A and B: cut`. */
export function describeBundle(bundle: BundleView, networkView: NetworkView): string {
  const [a, b] = namesOf(bundle, networkView);
  const parts = [describeLinks(bundle, a, b)];
  if (bundle.slowBy > 0) parts.push(t('slowBy', { ms: bundle.slowBy }));
  if (bundle.loss > 0) parts.push(t('lossy', { percent: Number((bundle.loss / 10_000).toFixed(1)) }));
  if (bundle.waiting > 0) parts.push(t('wait', { messages: bundle.waiting }));
  return `${t('links', { a, b })}: ${parts.join(', ')}`;
}

function namesOf(bundle: BundleView, networkView: NetworkView): [string, string] {
  return [nameAt(networkView, bundle.a), nameAt(networkView, bundle.b)];
}

function nameAt(networkView: NetworkView, index: number): string {
  return groupLabel(networkView.groups[index]?.name ?? '');
}

function describeLinks(bundle: BundleView, a: string, b: string): string {
  switch (bundle.state) {
    case 'up':
    case 'cut':
      return t(`linkStates.${bundle.state}`);
    case 'one-way-ab':
      return t('oneWay', { from: a, to: b });
    case 'one-way-ba':
      return t('oneWay', { from: b, to: a });
    case 'partly':
      return `${t('linkStates.partly')}, ${t('openLinks', { open: bundle.open, links: bundle.links })}`;
  }
}
