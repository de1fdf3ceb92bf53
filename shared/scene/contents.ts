import type { Scene, SceneNode } from './model.ts';
import type { Network } from './message-sequence/model.ts';

/** One for each ID. */
export function unbundled(nodes: readonly SceneNode[]): SceneNode[] {
  return nodes.flatMap((node) =>
    node.ids.length === 1 ? node : node.ids.map((id) => ({ ...node, ids: [id], label: id })),
  );
}

export function nodesOf({ groups }: Scene): SceneNode[] {
  return unbundled(groups.flatMap(({ nodes }) => nodes));
}

export function networkOf({ groups, links }: Scene): Network {
  return { sides: groups.map(({ nodes }) => nodes.flatMap(({ ids }) => ids)), links };
}
