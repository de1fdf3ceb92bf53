import { canonical } from '../base/json.ts';
import type { SceneNode } from './model.ts';
import { sceneWords as words } from './words.ts';

/** Keeps a large cluster's scene small: nodes that differ only in their IDs are listed as one. */
export function bundled(nodes: readonly SceneNode[]): SceneNode[] {
  const bundles = new Map<string, SceneNode>();
  for (const node of nodes) {
    const isNamed = node.label !== node.ids[0];
    const look = canonical(isNamed ? node : { ...node, ids: [], label: '' });
    const ids = [...(bundles.get(look)?.ids ?? []), ...node.ids];
    bundles.set(look, ids.length === 1 ? node : { ...node, ids, label: words.nodes(ids.length) });
  }
  return [...bundles.values()];
}
