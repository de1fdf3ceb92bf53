import type { NodeId } from '#shared/sim/operation.ts';
import type { Scene, SceneNode, SceneRegion, SceneValue } from './model.ts';
import type { Network } from './message-sequence/model.ts';

/** A value as readers see it. Its `text` is the same in every language, because colours and logic depend on it. */
export function shownText({ text, label = text }: Pick<SceneValue, 'text' | 'label'>): string {
  return label;
}

/** One for each ID. */
export function unbundled(nodes: readonly SceneNode[]): SceneNode[] {
  return nodes.flatMap((node) =>
    node.ids.length === 1 ? node : node.ids.map((id) => ({ ...node, ids: [id], label: id })),
  );
}

export function nodesOf({ groups }: Scene): SceneNode[] {
  return unbundled(groups.flatMap(({ nodes }) => nodes));
}

/** Every state that a node shows during the scene's sequence, with its last at the end. */
export function looksOf(scene: Scene, node: NodeId): SceneNode[] {
  const earlier = unbundled((scene.story?.keyframes ?? []).flatMap(({ nodes }) => nodes));
  return [...earlier, ...nodesOf(scene)].filter(({ ids }) => ids[0] === node);
}

export function hasUncommitted({ holdings }: SceneNode): boolean {
  return holdings.some(({ values, pending }) =>
    [...values, pending].some((value) => value?.state === 'uncommitted'),
  );
}

/** Whether its vector clocks need a table, because they do not stand on the values. */
export function hasVersionTable(scene: Scene): boolean {
  if (scene.versions === null) return false;
  const values = nodesOf(scene).flatMap(({ holdings }) => holdings.flatMap((holding) => holding.values));
  return values.every(({ clock }) => clock === undefined);
}

/** Each state of the network during the scene's sequence, in order. */
export function networksOf(scene: Scene): Network[] {
  return [...(scene.story?.keyframes ?? []).flatMap(({ network }) => network ?? []), networkOf(scene)];
}

export function regionsOf({ regions, groups }: Scene): readonly SceneRegion[] {
  return (
    regions ??
    groups.map(({ name, label, nodes }) => ({
      name,
      label,
      nodes: nodes.flatMap(({ ids }) => ids.map((id) => ({ id }))),
    }))
  );
}

export function networkOf({ groups, links }: Scene): Network {
  return { sides: groups.map(({ nodes }) => nodes.flatMap(({ ids }) => ids)), links };
}
