import { canonical } from '#shared/base/json.ts';
import { looksOf, networksOf, nodesOf, regionsOf } from '#shared/scene/contents.ts';
import type { Meter, Note, Scene, SceneNode, SceneRegion } from '#shared/scene/model.ts';
import type {
  Network,
  NodeSet,
  SequenceMessage,
  SequenceStep,
} from '#shared/scene/message-sequence/model.ts';
import { versionNotes } from '#shared/scene/version-notes.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** Everything that a scene puts on the stage at any time. */
export type Elements = {
  readonly regions: readonly SceneRegion[];
  /** As they end up. */
  readonly nodes: readonly SceneNode[];
  /** Each state of the network, in order. */
  readonly networks: readonly Network[];
  readonly trails: readonly Trail[];
  /** The sides of the network that have something to count, such as a majority. */
  readonly sides: readonly { readonly nodes: readonly NodeId[]; readonly meter: Meter }[];
  readonly summary: readonly Note[];
  readonly meter: Meter | null;
  readonly sets: readonly NodeSet[];
  readonly hasConcurrentVersions: boolean;
  /** The nodes that have no part in the picture's claim. */
  readonly bystanders: readonly NodeId[];
};

/** One arc, for all messages that go the same way and end alike. */
export type Trail = {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isStopped: boolean;
  /** It is seen to move, but is no part of the last frame. */
  readonly isFaded: boolean;
  readonly steps: readonly [MessageStep, ...MessageStep[]];
  /** What it says in the last frame. */
  readonly labels: readonly TrailLabel[];
};

export type TrailLabel = {
  readonly key: string;
  readonly message: SequenceMessage;
  /** Its place in the sequence, where an arc has labels of different times. */
  readonly order: number | null;
};

export type MessageStep = Extract<SequenceStep, { kind: 'message' }>;

export function elementsOf(scene: Scene): Elements {
  const messages = (scene.story?.steps ?? []).filter((step) => step.kind === 'message');
  return {
    regions: regionsOf(scene),
    nodes: nodesOf(scene),
    networks: networksOf(scene),
    trails: trailsOf(messages.filter(({ from, to }) => from !== to)),
    sides: scene.groups.flatMap(({ nodes, meter }) =>
      meter === null ? [] : { nodes: nodes.flatMap(({ ids }) => ids), meter },
    ),
    meter: scene.meter,
    // A rule in words is for pictures that do not show it at work.
    summary: [...versionNotes(scene), ...scene.summary].filter(
      ({ isDetail }) => isDetail !== true || messages.length === 0,
    ),
    sets: scene.sets ?? [],
    hasConcurrentVersions: scene.versions?.rows.some(({ relation }) => relation?.tone === 'warning') ?? false,
    bystanders: [],
  };
}

/** Equal for messages with the same label. */
export function textOf({ word, values }: SequenceMessage): string {
  return canonical([word, values.map(({ text }) => text)]);
}

/** Equal for the messages of a broadcast, and for the equal answers to one. */
export function fanKeyOf(message: SequenceMessage): string {
  const isAnswer = message.role === 'ack' || message.role === 'refusal';
  return `${textOf(message)} ${isAnswer ? `to ${message.to}` : message.from}`;
}

/** The message that gives an arc its colour. */
export function mainMessageOf({ labels, steps }: Trail): SequenceMessage {
  return labels.at(-1)?.message ?? steps.find(({ role }) => role !== 'background') ?? steps[0];
}

/** Whether a node has anything to show under its name at any time. A client may have nothing. */
export function hasCopy(scene: Scene, node: NodeId): boolean {
  return looksOf(scene, node).some(
    ({ holdings, log, notes, meter, role, term }) =>
      holdings.length + log.length + notes.length > 0 || (meter ?? role ?? term) != null,
  );
}

/** A node that believes it leads, although it or its side has no majority, or another leader has a later term. */
export function isOutvoted({ ids, isLeader, meter: own, term = Infinity }: SceneNode, scene: Scene): boolean {
  if (!isLeader) return false;
  const { meter } = scene.groups.find(({ nodes }) => nodes.some((node) => node.ids[0] === ids[0])) ?? {};
  const lacksMajority = [own, meter].some((count) => count?.kind === 'count' && count.have < count.need);
  return lacksMajority || nodesOf(scene).some((other) => other.isLeader && (other.term ?? 0) > term);
}

function trailsOf(messages: readonly MessageStep[]): Trail[] {
  const trails = new Map<string, Trail>();
  for (const message of messages) {
    const { id, from, to, fate } = message;
    const isResumed = messages.some((other) => other.id === `${id} resumed`);
    const isStopped = ['queued', 'blocked', 'lost'].includes(fate) && !isResumed;
    const key = `${from}>${to} ${isStopped}`;
    const known = trails.get(key);
    const steps: Trail['steps'] = known === undefined ? [message] : [...known.steps, message];
    // Among many nodes, plain acknowledgements are seen to move and leave no trail.
    const isFaded = !isStopped && steps.every(({ role, values }) => role === 'ack' && values.length === 0);
    trails.set(key, { key, from, to, isStopped, isFaded, steps, labels: [] });
  }
  return [...trails.values()];
}
