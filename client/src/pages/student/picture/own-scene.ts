import { equal } from '../../../../../shared/base/json.ts';
import { wordOf } from '../../../../../shared/describe/messages/label.ts';
import { valueText } from '../../../../../shared/describe/values.ts';
import type { Scene, SceneNode, SceneValue } from '../../../../../shared/scene/model.ts';
import type { StoryStep } from '../../../../../shared/scene/story/model.ts';
import type { NodeId, Stored } from '../../../../../shared/sim/operation.ts';
import type { OwnNodeView } from '../node/own-node-view.ts';
import { isAnswer, type OwnMessage } from './exchange.ts';
import { t } from './messages.ts';

/** Where the peers stand around the node, by their number. A phone has no room for more. */
const PLACES: readonly (readonly (readonly [number, number])[])[] = [
  [[84, 50]],
  [
    [14, 50],
    [86, 50],
  ],
  [
    [14, 50],
    [86, 16],
    [86, 84],
  ],
  [
    [14, 16],
    [86, 16],
    [14, 84],
    [86, 84],
  ],
];

/**
 * A node's own part of the stage: what it sent and heard. It cannot know why a peer is silent, so there is never a
 * partition, and a message counts as delivered only once that peer has answered.
 */
export function ownSceneOf({
  id,
  view,
  peers,
  exchange,
}: Pick<OwnNodeView, 'id' | 'view' | 'peers' | 'exchange'>): Scene {
  const involved = new Set(exchange.map(({ peer }) => peer));
  const shown = peers.filter((peer) => involved.has(peer.id)).slice(0, PLACES.length);
  const messages = exchange.filter(({ peer }) => shown.some((one) => one.id === peer));
  let beat = -1;
  const steps = messages.map((message, i): StoryStep => {
    if (message.isSent !== messages[i - 1]?.isSent) beat++;
    return { ...stepOf(message, id, messages.slice(i + 1)), start: beat, end: beat + 1 };
  });
  const nodes = [
    { ...cardOf(id, view.leader === id), label: t('you', { node: id }), isFocused: true },
    ...shown.map((peer): SceneNode => ({
      ...cardOf(peer.id, false),
      notes: peer.silent ? [{ text: t('silent'), tone: 'warning' }] : [],
    })),
  ];
  const places = [[shown.length === 1 ? 16 : 50, 50] as const, ...(PLACES[shown.length - 1] ?? [])];
  const more = involved.size - shown.length;
  return {
    regions: [
      {
        name: null,
        label: null,
        nodes: nodes.map(({ ids: [node = ''] }, i) => ({ id: node, place: places[i] ?? [50, 50] })),
      },
    ],
    groups: [{ name: null, label: null, nodes, meter: null }],
    story: { steps, keyframes: [], times: Array<number>(beat + 2).fill(0), activity: [] },
    summary: more === 0 ? [] : [{ text: t('more', { count: more }), tone: 'plain' }],
    ...{ links: [], meter: null, versions: null },
  };
}

function stepOf(
  { id, peer, isSent, label }: OwnMessage,
  own: NodeId,
  later: readonly OwnMessage[],
): StoryStep {
  const isAnswered = later.some(
    (other) =>
      other.peer === peer &&
      !other.isSent &&
      (isAnswer(other.label) || equal(other.label.values, label.values)),
  );
  return {
    ...{ kind: 'message', id, start: 0, end: 0, role: label.role, isResumed: false },
    from: isSent ? own : peer,
    to: isSent ? peer : own,
    word: wordOf(label),
    values: label.values.map(valueOf),
    fate: isSent && !isAnswered ? 'sent' : 'delivered',
  };
}

function valueOf(value: Stored): SceneValue {
  return { text: valueText(value), items: null, isEmpty: false, tag: null };
}

function cardOf(id: NodeId, isLeader: boolean): SceneNode {
  return {
    ...{ ids: [id], label: id, status: 'up', role: null, isLeader, isClient: false, isFocused: false },
    ...{ holdings: [], log: [], notes: [], meter: null, requests: [] },
  };
}
