import type { Simulation } from '#shared/engine/api.ts';
import { nodesOf } from '#shared/scene/contents.ts';
import type { Scene, SceneNode } from '#shared/scene/model.ts';
import { sceneOf } from '#shared/scene/scene.ts';
import type { OpenDecision } from '#shared/sim/decision.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import type { Hearing } from './hearing.ts';
import { t } from '../inspect/messages.ts';

/** How long ago a node heard from a peer last; null: not for `silentFor`, and before that nobody looked. */
type Heard = { readonly node: NodeId; readonly ago: number | null; readonly silentFor: number };

/** All that one node knows at a moment: its own replica, and who has spoken to it. Never who is cut off. */
export type Knowledge = {
  readonly node: NodeId;
  readonly up: boolean;
  readonly view: ReplicaView;
  readonly decision: OpenDecision | null;
  /** Those heard from lately first. */
  readonly heard: readonly Heard[];
  /** The cluster as this node could draw it. */
  readonly scene: Scene;
};

/** Information younger than this counts as fresh, in virtual milliseconds. */
const FRESH_MS = 1500;

/** A node's knowledge of its cluster, by the messages it heard. */
export function knowledgeOf(simulation: Simulation, node: NodeId, hearing: Hearing): Knowledge {
  const { world, header } = simulation;
  const view = world.view(node);
  const heard = header.nodes
    .filter((other) => other !== node)
    .map((other): Heard => {
      const at = hearing.last(node, other);
      const silentFor = world.now - hearing.since;
      return { node: other, ago: at === null ? null : world.now - at, silentFor };
    });
  const truth = sceneOf(simulation, {
    view: { kind: 'copies' },
    focus: [node],
    since: world.now,
    labels: {},
    requests: [],
    planned: [],
  });
  const nodes = nodesOf(truth).map((card) =>
    card.ids[0] === node ? { ...card, requests: [] } : guess(card, view, heard),
  );
  const groups = (truth.regions ?? []).map((region) => ({
    name: null,
    label: null,
    meter: null,
    nodes: nodes.filter(({ ids }) => region.nodes.some(({ id }) => id === ids[0])),
  }));
  return {
    node,
    up: world.node(node).up,
    view,
    decision: world.decision?.(node) ?? null,
    heard: [...heard].sort((a, b) => (a.ago ?? Infinity) - (b.ago ?? Infinity)),
    // Links are what a node cannot see: it only notices silence.
    scene: { ...truth, groups, links: [], summary: [] },
  };
}

/** Another node as this one imagines it: there, perhaps leading, and heard from or not. */
function guess({ ids, label }: SceneNode, view: ReplicaView, heard: readonly Heard[]): SceneNode {
  const ago = heard.find(({ node }) => node === ids[0])?.ago ?? Infinity;
  const isLeader = view.leader === ids[0];
  return {
    ids,
    label,
    status: ago < FRESH_MS ? 'up' : 'spare',
    isLeader,
    isClient: false,
    isFocused: false,
    role: isLeader ? t('leader') : null,
    notes: [{ text: ago < FRESH_MS ? t('heardLately') : t('silent'), tone: 'plain' }],
    holdings: [],
    log: [],
    meter: null,
    requests: [],
  };
}
