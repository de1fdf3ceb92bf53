import { partName } from '#shared/analysis/part-name.ts';
import { canonical } from '#shared/base/json.ts';
import type {
  Meter,
  Note,
  Scene,
  SceneLink,
  SceneNode,
  SceneRegion,
  SceneRequest,
} from '#shared/scene/model.ts';
import type {
  Network,
  NodeSet,
  SequenceMessage,
  SequenceStep,
} from '#shared/scene/message-sequence/model.ts';
import { networkOf, nodesOf } from '#shared/scene/contents.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** More labels for sides would cover the nodes. */
const SIDES_MAX = 6;

/** Everything that a scene puts on the stage at any time. Each `key` names one box; a node's key is its ID. */
export type Elements = {
  readonly regions: readonly SceneRegion[];
  /** As they end up. */
  readonly nodes: readonly SceneNode[];
  /** Each state of the network, in order. */
  readonly networks: readonly Network[];
  readonly clients: readonly {
    readonly key: string;
    readonly node: NodeId;
    readonly requests: readonly SceneRequest[];
    readonly hasPerson: boolean;
  }[];
  readonly trails: readonly Trail[];
  readonly sides: readonly {
    readonly key: string;
    readonly nodes: readonly NodeId[];
    readonly meter: Meter | null;
    /** It shares its region with another side. */
    readonly isPart: boolean;
    /** Its name then, such as `B2`. */
    readonly part: string | null;
  }[];
  readonly linkLabels: readonly { readonly key: string; readonly link: SceneLink }[];
  readonly summary: readonly Note[];
  readonly meter: Meter | null;
  /** Only on a slide. `bystanders`: the nodes that have no part in its claim. */
  readonly focus?: { readonly bystanders: readonly NodeId[] };
  readonly sets: readonly (NodeSet & { readonly key: string })[];
};

/** One arrow, for all that goes the same way and ends alike. */
export type Trail = {
  readonly key: string;
  /** The keys of two boxes. */
  readonly from: string;
  readonly to: string;
  /** 0 if it is the only arrow between them. */
  readonly lane: number;
  readonly isStopped: boolean;
  /** It is seen to move, but is no part of the last frame's claim. */
  readonly isFaded?: boolean;
  /** Empty for a request that is only planned, or was sent before the sequence. */
  readonly steps: readonly SequenceStep[];
  readonly labels: readonly TrailLabel[];
  /** Only between a client and its node: the latest request that went this way. */
  readonly request: SceneRequest | null;
};

export type TrailLabel = {
  readonly key: string;
  /** The first that it stands for. */
  readonly message: SequenceMessage;
  /** The same for the messages of a fan-out, and for the answers to one. */
  readonly family: string;
  /** Its place in the sequence, where an arrow has labels of different times. */
  readonly order: number | null;
};

export type MessageStep = Extract<SequenceStep, { kind: 'message' }>;

/** `hasCards`: otherwise the nodes are too small for values, and each side names them. */
export function elementsOf(scene: Scene, hasCards: boolean): Elements {
  const nodes = nodesOf(scene);
  const steps = scene.story?.steps ?? [];
  const network = networkOf(scene);
  const regions = regionsOf(scene);
  const clients = nodes
    .filter(({ requests }) => requests.length > 0)
    .map(({ ids: [node = ''], requests, isClient }) => ({
      key: `#client ${node}`,
      node,
      requests: hasCards ? requests : requests.slice(-1).map(brief),
      hasPerson: !(isClient && hasCards),
    }))
    .sort((a, b) => (a.requests[0]?.order ?? 0) - (b.requests[0]?.order ?? 0));
  const people = clients.filter(({ hasPerson }) => hasPerson);
  const messages = messageTrails(
    steps.filter((step) => step.kind === 'message'),
    hasCards ? people : [],
    hasCards,
  );
  const trails = [...messages, ...people.flatMap((client) => clientTrails(client, steps, messages))];
  return {
    regions,
    nodes,
    networks: [...(scene.story?.keyframes ?? []).flatMap((keyframe) => keyframe.network ?? []), network],
    clients,
    trails: trails.map((trail) => ({ ...trail, lane: laneOf(trail, trails) })),
    sides: scene.groups
      .map(({ name, meter }, i) => ({
        key: `#side ${i}`,
        nodes: network.sides[i] ?? [],
        meter,
        part: partName(
          {
            name: name ?? '',
            nodes: scene.groups.flatMap((group, j) => (group.name === name ? (network.sides[j] ?? []) : [])),
          },
          network.sides[i] ?? [],
          network.sides,
        ),
        isPart: !regions.some(
          (region) => region.name === name && region.nodes.length === network.sides[i]?.length,
        ),
      }))
      .filter(({ meter }) => meter !== null || !hasCards)
      .sort((a, b) => b.nodes.length - a.nodes.length)
      .slice(0, SIDES_MAX),
    linkLabels: scene.links
      .filter(
        (link, i) =>
          link.label !== null &&
          (link.isSlow || scene.links.findIndex(({ label }) => label === link.label) === i),
      )
      .slice(0, SIDES_MAX)
      .map((link) => ({ key: `#link ${link.from} ${link.to}`, link })),
    meter: scene.meter,
    // A rule in words is for pictures that do not show it at work.
    summary: scene.summary.filter(
      ({ isDetail }) => isDetail !== true || (hasCards && !steps.some(({ kind }) => kind === 'message')),
    ),
    sets: (scene.sets ?? []).map((set) => ({ ...set, key: `#set ${set.kind}` })),
  };
}

/** Among many nodes, these arrows are seen to move and leave no trail. */
export function isAcknowledgement({ labels, isStopped, request, from }: Trail): boolean {
  if (request !== null) return !from.startsWith('#client ');
  return !isStopped && labels.every(({ message }) => message.role === 'ack' && message.values.length === 0);
}

/** Every card that a node shows during the sequence. */
export function looksOf(scene: Scene, node: NodeId): SceneNode[] {
  const earlier = (scene.story?.keyframes ?? []).flatMap(({ nodes }) => nodes);
  return [...earlier, ...nodesOf(scene)].filter(({ ids }) => ids[0] === node);
}

function regionsOf({ regions, groups }: Scene): readonly SceneRegion[] {
  return (
    regions ??
    groups.map(({ name, label, nodes }) => ({
      name,
      label,
      nodes: nodes.flatMap(({ ids }) => ids.map((id) => ({ id }))),
    }))
  );
}

/** Among many nodes, a client has to be small. */
function brief(request: SceneRequest): SceneRequest {
  return { ...request, order: null, notes: [], meter: null };
}

/** Equal for messages with the same label. */
export function textOf({ word, values }: SequenceMessage): string {
  return canonical([word, values.map(({ text }) => text)]);
}

/** The key of the box at one end of a message: a node's client if that sends or receives it, or else the node. */
function boxAt(end: 'from' | 'to', message: MessageStep, clients: Elements['clients']): string {
  const client = clients.find(
    ({ node, requests }) =>
      message.clientEnd === end && node === message[end] && requests.some(({ id }) => id === message.cause),
  );
  return client?.key ?? message[end];
}

function messageTrails(
  messages: readonly MessageStep[],
  clients: Elements['clients'],
  hasCards: boolean,
): Trail[] {
  const endsOf = (message: MessageStep): Pick<Trail, 'from' | 'to'> => ({
    from: boxAt('from', message, clients),
    to: boxAt('to', message, clients),
  });
  const isStopped = ({ id, fate }: MessageStep): boolean =>
    ['queued', 'blocked', 'lost'].includes(fate) && !messages.some((other) => other.id === `${id} resumed`);
  const keyOf = (message: MessageStep): string => {
    const { from, to } = endsOf(message);
    return `${from}>${to} ${isStopped(message)}`;
  };
  const familyOf = (message: MessageStep): string =>
    `${textOf(message)} ${message.role === 'ack' || message.role === 'refusal' ? message.to : message.from} ${message.start}`;
  const trails = [...new Set(messages.map(keyOf))].map((key) => {
    const steps = messages.filter((message) => keyOf(message) === key);
    // Upkeep is seen to move, but the still picture has better things to say on that arrow.
    const main = steps.filter(({ role }) => role !== 'background');
    const all = main.length > 0 ? main : steps;
    return {
      key,
      steps,
      labelled: all.filter((step, i) => all.findIndex((other) => textOf(other) === textOf(step)) === i),
    };
  });
  const isNumbered =
    hasCards && trails.some(({ labelled }) => labelled.some(({ start }) => start !== labelled[0]?.start));
  const starts = [...new Set(trails.flatMap(({ labelled }) => labelled.map(({ start }) => start)))].sort(
    (a, b) => a - b,
  );
  return trails.flatMap(({ key, steps, labelled }) =>
    steps.slice(0, 1).map((first) => ({
      key,
      ...endsOf(first),
      lane: 0,
      isStopped: isStopped(first),
      steps,
      request: null,
      labels: labelled.map((message) => ({
        key: `#label ${message.id}`,
        message,
        family: familyOf(message),
        order: isNumbered ? starts.indexOf(message.start) + 1 : null,
      })),
    })),
  );
}

/** The arrows between a client and its own node. A reply has one only if it really came. */
function clientTrails(
  { key, node, requests }: Elements['clients'][number],
  steps: readonly SequenceStep[],
  messages: readonly Trail[],
): Trail[] {
  const direct = messages
    .flatMap((trail) => (trail.from === key ? trail.steps : []))
    .filter((step) => step.kind === 'message');
  const local = requests.filter(({ id }) => {
    const sent = direct.filter(({ cause }) => cause === id);
    // A client that addresses several replicas at once includes its own node.
    return sent.length === 0 || sent.some(({ to, start }) => to !== sent[0]?.to && start === sent[0]?.start);
  });
  const answered = local.filter(({ fate }) => fate === 'ok' || fate === 'refused');
  const ways = [
    { from: key, to: node, kind: 'request', requests: local },
    { from: node, to: key, kind: 'outcome', requests: answered },
  ];
  return ways.flatMap(({ from, to, kind, requests: own }) =>
    own.slice(-1).map((request) => ({
      key: `${from}>${to}`,
      from,
      to,
      lane: 0,
      isStopped: false,
      labels: [],
      request,
      steps: steps.filter(
        (step) => step.kind === kind && own.some(({ id }) => 'request' in step && step.request === id),
      ),
    })),
  );
}

function laneOf(trail: Trail, trails: readonly Trail[]): number {
  const sameWay = trails.filter(({ from, to }) => from === trail.from && to === trail.to);
  const isTwoWay =
    trail.request !== null || trails.some(({ from, to }) => from === trail.to && to === trail.from);
  return sameWay.indexOf(trail) + Number(isTwoWay);
}

/** The nodes that an arrow joins. A client counts as its node. */
export function nodesAtEnds({ from, to }: Trail): NodeId[] {
  return [from, to].map((key) => key.replace(/^#client /, ''));
}
