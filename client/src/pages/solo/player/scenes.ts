import { unreachable } from '../../../../../shared/base/assert.ts';
import {
  ack,
  data,
  NO,
  query,
  VOTE,
  VOTE_REQUEST,
  type MessageLabel,
} from '../../../../../shared/describe/messages/label.ts';
import type { Scene, SceneNode } from '../../../../../shared/scene/model.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';
import { known, type FactsOf } from '../../../../../shared/systems/decisions.ts';
import type { SeenDecision } from '../../../../../shared/teaching/decisions/decision-view.ts';
import type { OwnNodeView } from '../../student/node/own-node-view.ts';
import { t as pictureText } from '../../student/picture/messages.ts';
import { ownSceneOf } from '../../student/picture/own-scene.ts';

type Message = { readonly peer: NodeId; readonly isSent: boolean; readonly label: MessageLabel };
type Exchange = { readonly messages: readonly Message[]; readonly silent: readonly NodeId[] };

const YES = ack('yes');
const PREPARE = query('prepare');

/** What a node sent and heard about one decision. It is built from the decision's facts, so it cannot show a fault. */
export function decisionScene(decision: SeenDecision, { id, view, peers }: OwnNodeView): Scene {
  const { messages, silent } = exchangeOf(decision);
  return ownSceneOf({
    id,
    view,
    peers: peers.map((peer) => ({ ...peer, silent: silent.includes(peer.id) })),
    exchange: messages
      .filter(({ peer }) => peer !== id)
      .map((message, i) => ({ ...message, id: `decision ${i}`, at: 0 })),
  });
}

/** Names the player's node on the stage. */
export function withOwnNode(scene: Scene, own: NodeId | undefined): Scene {
  const named = <T extends { readonly nodes: readonly SceneNode[] }>(part: T): T => ({
    ...part,
    nodes: part.nodes.map((node) =>
      node.ids.length === 1 && node.ids[0] === own
        ? { ...node, label: pictureText('you', { node: node.label }) }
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

function exchangeOf(seen: SeenDecision): Exchange {
  const { kind, facts } = known({ ...seen, about: '', rule: '' });
  const heard = (peer: NodeId, label: MessageLabel): Message => ({ peer, isSent: false, label });
  switch (kind) {
    case 'serve':
      return poll(facts, query(`hold ${facts.seat}?`), YES);
    case 'outcome':
      return poll(facts, PREPARE, YES);
    case 'claim':
      return poll(facts, VOTE_REQUEST, VOTE);
    case 'merge':
      return {
        messages: [heard(facts.theirs.by, data('sold', facts.seat, [facts.theirs.customer]))],
        silent: [],
      };
    case 'prepare':
      return { messages: [heard(facts.coordinator, PREPARE)], silent: [] };
    case 'doubt': {
      const peer = facts.coordinator;
      return { messages: [heard(peer, PREPARE), { peer, isSent: true, label: YES }], silent: [peer] };
    }
    case 'vote':
      return { messages: [heard(facts.candidate, VOTE_REQUEST)], silent: [] };
    default:
      return unreachable(kind);
  }
}

function poll(
  { yes, no, silent }: Pick<FactsOf<'claim'>, 'yes' | 'no' | 'silent'>,
  question: MessageLabel,
  agreement: MessageLabel,
): Exchange {
  const each = (nodes: readonly NodeId[], isSent: boolean, label: MessageLabel): Message[] =>
    nodes.map((peer) => ({ peer, isSent, label }));
  const asked = each([...yes, ...no, ...silent], true, question);
  return { messages: [...asked, ...each(yes, false, agreement), ...each(no, false, NO)], silent };
}
