import { groupBy } from '#shared/base/group-by.ts';
import { nodeName } from '#shared/describe/story-names.ts';
import { t as sceneText } from '#shared/scene/messages.ts';
import { roleLabel } from '#shared/scene/names.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import { formatList } from '#shared/text/lists.ts';
import type { Peer } from '../../node/contacts.ts';
import type { Exchange } from '../../node/message-log.ts';
import { hasPrimary } from '../../node/role.ts';
import { earlierValues, isDuring, mostTelling, statementOf } from './exchanges.ts';
import type { KnownPeer, Subject } from './model.ts';
import { isReplica, viewInFocus } from './own-state.ts';

/** In a cluster of more than seven nodes, the others are grouped. */
const UNGROUPED_MAX = 6;
/** More nodes are counted instead of named. */
const NAMED_MAX = 4;
/** Longer than an answer takes on a link that works. Virtual milliseconds. */
const ANSWER_MS = 1000;
/** The changes that their receiver confirms. Others, such as a commit or a repair, need no answer. */
const CONFIRMED_WORDS = ['write', 'delete', 'hint', 'handoff', 'add', 'remove'];

/** The other nodes, as this one knows them. `shown`: the messages in the picture. */
export function peersOf(
  subject: Subject,
  shown: readonly Exchange[],
  request: OperationRecord | null,
): KnownPeer[] {
  const { nodeView } = subject;
  const { system, labels } = nodeView;
  const { leader } = viewInFocus(subject);
  const earlier = earlierValues(subject);
  const peers = nodeView.peers.map((peer): KnownPeer => {
    const { id } = peer;
    const [told, sent] = (['received', 'sent'] as const).map((direction) =>
      mostTelling(shown.filter((exchange) => exchange.peer === id && exchange.direction === direction)),
    );
    const toldEarlier = earlier.findLast((exchange) => exchange.peer === id);
    const isPeerSilent = isSilent(subject, peer, request);
    const latest = told ?? (isPeerSilent ? undefined : toldEarlier);
    return {
      ids: [id],
      label: nodeName(labels, id),
      leadingRole:
        system.hasLeader && leader === id ? roleLabel(hasPrimary(nodeView) ? 'primary' : 'leader') : null,
      placeholder: placeholderOf(subject, id),
      isSilent: isPeerSilent,
      told: latest === undefined ? null : statementOf(subject, latest, told === undefined),
      sent: sent === undefined ? null : statementOf(subject, sent),
    };
  });
  return peers.length <= UNGROUPED_MAX ? peers : grouped(subject, peers);
}

/** Names some nodes, or counts many. */
export function namesOf({ nodeView }: Subject, ids: readonly NodeId[]): string {
  if (ids.length > NAMED_MAX) return sceneText('nodes', { count: ids.length });
  const ordered = nodeView.nodes.filter((node) => ids.includes(node));
  return formatList(ordered.map((node) => nodeName(nodeView.labels, node)));
}

function placeholderOf(subject: Subject, id: NodeId): KnownPeer['placeholder'] {
  if (mayKeepCopy(subject, id)) return 'unknownCopy';
  const { exchanges, completeSince } = subject.nodeView.log;
  // After a reload, the phone cannot know that nothing has arrived.
  if (completeSince > subject.since) return null;
  const hasSent = exchanges.some(
    ({ direction, peer, at }) => direction === 'received' && peer === id && at >= subject.since,
  );
  return hasSent ? null : 'noMessage';
}

function mayKeepCopy({ nodeView, keys }: Subject, peer: NodeId): boolean {
  // Most nodes of these two systems are clients, and a node's view does not name the storage behind a lock.
  if (nodeView.system.id === 'lease') return false;
  if (nodeView.system.id === 'single-copy') return nodeView.view.leader === peer;
  return keys.some((key) => isReplica(nodeView, key, peer));
}

function grouped(subject: Subject, peers: readonly KnownPeer[]): KnownPeer[] {
  const alike = groupBy(peers, (peer) => JSON.stringify({ ...peer, ids: null, label: null }));
  return [...alike.values()].flatMap((group) => {
    const ids = group.flatMap((peer) => peer.ids);
    return group.slice(0, 1).map((first) => ({ ...first, ids, label: namesOf(subject, ids) }));
  });
}

function isSilent({ nodeView, since }: Subject, peer: Peer, request: OperationRecord | null): boolean {
  const { up, paused, work, log, now } = nodeView;
  if (!up || paused) return false;
  if (work.silent.has(peer.id)) return true;
  const hasGivenUp = request !== null && request.returned !== null && request.class !== 'ok';
  return log.exchanges.some((exchange) => {
    const isUnanswered = exchange.peer === peer.id && exchange.at > (peer.heardAt ?? -1);
    if (!isUnanswered || !expectsAnswer(exchange)) return false;
    const isForRequest = request !== null && isDuring(exchange, request);
    const isOverdue = now - exchange.at >= ANSWER_MS;
    return isForRequest ? isOverdue || hasGivenUp : isOverdue && exchange.at >= since;
  });
}

function expectsAnswer({ direction, label, isRequest }: Exchange): boolean {
  if (direction !== 'sent' || label.role === 'background') return false;
  return isRequest || label.role === 'query' || CONFIRMED_WORDS.includes(label.word);
}
