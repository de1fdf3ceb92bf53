import type { Scene, SceneNode } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { t } from './messages.ts';

/** Names the player's node on the stage. */
export function withOwnNode(scene: Scene, own: NodeId | undefined): Scene {
  const named = <T extends { readonly nodes: readonly SceneNode[] }>(part: T): T => ({
    ...part,
    nodes: part.nodes.map((node) =>
      node.ids.length === 1 && node.ids[0] === own
        ? { ...node, label: t('ownNode', { name: node.label }) }
        : node,
    ),
  });
  const { groups, story } = scene;
  return {
    ...scene,
    groups: groups.map(named),
    ...(story && { story: { ...story, keyframes: story.keyframes.map(named) } }),
  };
}
