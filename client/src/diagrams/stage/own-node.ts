import type { Scene, SceneNode } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** Rings the viewer's own node on the stage, and no other, so that the ring means the same on every step. */
export function withOwnNode(scene: Scene, own: NodeId | undefined): Scene {
  const ringed = <T extends { readonly nodes: readonly SceneNode[] }>(part: T): T => ({
    ...part,
    nodes: part.nodes.map((node) => ({ ...node, isRinged: node.ids.length === 1 && node.ids[0] === own })),
  });
  const { groups, story } = scene;
  return {
    ...scene,
    groups: groups.map(ringed),
    ...(story && { story: { ...story, keyframes: story.keyframes.map(ringed) } }),
  };
}
