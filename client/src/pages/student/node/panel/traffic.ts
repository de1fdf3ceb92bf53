import type { LogEntry, Topic } from '../message-log.ts';
import type { OwnNodeView } from '../own-node-view.ts';
import { t } from './messages.ts';

/** Something that leaves or reaches the node. A new `id` is a new journey. */
export type Transfer = {
  readonly id: string;
  /** A `reply` sets off when its request has arrived. What is `waiting` does not move. */
  readonly kind: 'data' | 'upkeep' | 'reply' | 'waiting';
  readonly text: string;
  /** What the message says. It comes before the text. */
  readonly literal?: string;
};

/** The one thing to show in each direction; null if it is quiet. */
export type Traffic = { readonly outgoing: Transfer | null; readonly incoming: Transfer | null };

const QUIET: Traffic = { outgoing: null, incoming: null };
/** How long a message stays in view if nothing follows it. Virtual milliseconds. */
export const SHOWN_MS = 2500;
/** Messages are too fast and too many to watch, so one of them stands for each beat. */
const BEAT_MS = 1000;

/** In each direction, the traffic of `requests`, or else the role's upkeep. */
export function trafficOf(nodeView: OwnNodeView, requests: Traffic): Traffic {
  if (['down', 'paused', 'spare'].includes(nodeView.work.role)) return QUIET;
  const upkeep = upkeepTraffic(nodeView);
  return { outgoing: requests.outgoing ?? upkeep.outgoing, incoming: requests.incoming ?? upkeep.incoming };
}

export function beatOf(time: number): number {
  return Math.floor(time / BEAT_MS);
}

function upkeepTraffic({ work, messages, now }: OwnNodeView): Traffic {
  const pulse = (
    direction: LogEntry['direction'],
    topics: readonly Topic[],
    name: 'heartbeat' | 'gossip' | 'acks' | 'vote-request' | 'replies',
  ): Transfer | null => {
    const entry = messages.find(
      (one) => one.direction === direction && topics.includes(one.topic) && now - one.lastAt <= SHOWN_MS,
    );
    // What came from a peer that has fallen silent since is no longer arriving.
    if (entry === undefined || (direction === 'received' && work.heard.size === 0)) return null;
    return { id: `${name} ${beatOf(entry.lastAt)}`, kind: 'upkeep', text: t(`transfer.${name}`) };
  };
  const signOfLife = (direction: LogEntry['direction']): Transfer | null =>
    pulse(direction, ['gossip'], 'gossip') ?? pulse(direction, ['heartbeat'], 'heartbeat');
  const election = ['pre-vote', 'vote-request', 'vote'] as const;
  if (work.hub !== null || work.role === 'follower')
    return { outgoing: null, incoming: signOfLife('received') };
  switch (work.role) {
    case 'leader':
      return { outgoing: signOfLife('sent'), incoming: pulse('received', ['heartbeat', 'ack'], 'acks') };
    case 'leaderless':
      return {
        outgoing: pulse('sent', election, 'vote-request'),
        incoming: pulse('received', election, 'replies'),
      };
    default:
      return { outgoing: signOfLife('sent'), incoming: signOfLife('received') };
  }
}
