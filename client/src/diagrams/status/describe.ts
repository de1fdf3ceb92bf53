import { clusterWords as words } from './words.ts';
import type { BundleView } from './bundles.ts';
import type { NodeView, NetworkView } from './network-view.ts';

/** A node in one line, for ears and for the text beside the picture: `n3, Group A, leader, term 4`. */
export function describeNode(node: NodeView, networkView: NetworkView, name: string | undefined): string {
  const group = networkView.groups[node.group];
  return [node.id, name, group === undefined ? undefined : words.group(group.name), ...describeState(node)]
    .filter((part) => part !== undefined)
    .join(', ');
}

/** A node's role and state, without its name: `leader`, `term 4`. */
function describeState(node: NodeView): string[] {
  const parts: string[] = [];
  if (node.state === 'crashed') parts.push(words.crashed);
  else {
    if (node.role !== '') parts.push(words.role(node.role));
    if (node.term !== null) parts.push(words.term(node.term));
    if (node.state === 'paused') parts.push(words.paused);
  }
  if (node.isolated) parts.push(words.isolated);
  if (node.siblings > 0) parts.push(words.conflict(node.siblings));
  if (node.seat === 'bot') parts.push(words.bot);
  if (node.seat === 'away') parts.push(words.away);
  return parts;
}

/** A bundle in one line: `Links between A and B: cut`. */
export function describeBundle(bundle: BundleView, networkView: NetworkView): string {
  const [a, b] = namesOf(bundle, networkView);
  const parts = [describeLinks(bundle, a, b)];
  if (bundle.slowBy > 0) parts.push(words.slowBy(bundle.slowBy));
  if (bundle.loss > 0) parts.push(words.lossy(bundle.loss));
  if (bundle.waiting > 0) parts.push(words.wait(bundle.waiting));
  return `${words.links(a, b)}: ${parts.join(', ')}`;
}

function namesOf(bundle: BundleView, networkView: NetworkView): [string, string] {
  return [nameAt(networkView, bundle.a), nameAt(networkView, bundle.b)];
}

function nameAt(networkView: NetworkView, index: number): string {
  return words.group(networkView.groups[index]?.name ?? '');
}

function describeLinks(bundle: BundleView, a: string, b: string): string {
  switch (bundle.state) {
    case 'up':
    case 'cut':
      return words.linkStates[bundle.state];
    case 'one-way-ab':
      return words.oneWay(a, b);
    case 'one-way-ba':
      return words.oneWay(b, a);
    case 'partly':
      return `${words.linkStates.partly}, ${words.openLinks(bundle.open, bundle.links)}`;
  }
}
