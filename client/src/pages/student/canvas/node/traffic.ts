import type { NodeId } from '../../../../../../shared/sim/operation.ts';
import type { LogEntry } from './message-log.ts';
import type { NodeWork } from './node-work.ts';
import type { ToldStroke } from './own-strokes.ts';

/** Something that leaves or reaches the node. A new `id` is a new journey. */
export type Transfer = {
  readonly id: string;
  readonly kind:
    | 'own-stroke'
    | 'own-copy'
    | 'own-waiting'
    | 'yours'
    | 'taken'
    | 'stroke-in'
    | 'strokes-in'
    | 'stroke-out'
    | 'heartbeat'
    | 'acks'
    | 'vote-request'
    | 'replies';
  readonly peer?: NodeId;
  /** The group of the stroke that it carries. */
  readonly group?: string;
};

/** The one thing to show in each direction; null if it is quiet. */
export type Traffic = { readonly outgoing: Transfer | null; readonly incoming: Transfer | null };

/** What a node knows about its traffic. */
export type TrafficSource = {
  readonly work: NodeWork;
  /** Newest first. */
  readonly log: readonly Readonly<LogEntry>[];
  readonly strokes: readonly ToldStroke[];
  readonly painter: string;
  readonly group: string;
  readonly now: number;
};

/** Messages are too fast and too many to watch, so one of them stands for each beat. Virtual milliseconds. */
const BEAT_MS = 1000;
/** How long a stroke stays in view if nothing follows it. */
const SHOWN_MS = 2500;

/** The student's own stroke comes first, then those of others, then the role's upkeep. */
export function trafficOf(source: TrafficSource): Traffic {
  if (['down', 'paused', 'spare'].includes(source.work.role)) return { outgoing: null, incoming: null };
  const [own, others, upkeep] = [ownTraffic(source), othersTraffic(source), upkeepTraffic(source)];
  return {
    outgoing: own.outgoing ?? others.outgoing ?? upkeep.outgoing,
    incoming: own.incoming ?? others.incoming ?? upkeep.incoming,
  };
}

function ownTraffic({ work, strokes, group, now }: TrafficSource): Traffic {
  const stuck = strokes.find(({ answer, waitedMs }) => answer === 'waiting' && waitedMs > 0);
  if (stuck !== undefined) return { outgoing: { id: 'waiting', kind: 'own-waiting', group }, incoming: null };
  const latest = strokes.at(-1);
  if (latest === undefined || now - (latest.answeredAt ?? now) > SHOWN_MS)
    return { outgoing: null, incoming: null };
  const { cell, answer } = latest;
  const id = `own ${cell}`;
  // The answer came from this very node, and only a stroke that it has accepted is copied to the others.
  if (work.role === 'alone')
    return { outgoing: answer === 'yours' ? { id, kind: 'own-copy', group } : null, incoming: null };
  if (answer === 'failed' || answer === 'unknown') return { outgoing: null, incoming: null };
  if (answer === 'waiting')
    return {
      outgoing: { id, kind: work.role === 'leaderless' ? 'own-waiting' : 'own-stroke', group },
      incoming: null,
    };
  const outgoing = { id, kind: 'own-stroke', group } as const;
  // A leader gives the answer itself.
  return { outgoing, incoming: work.role === 'leader' ? null : { id, kind: answer } };
}

function othersTraffic({ work, log, painter, now }: TrafficSource): Traffic {
  const carry = (direction: LogEntry['direction'], kind: Transfer['kind']): Transfer | null => {
    const strokes = log.filter(
      (entry) =>
        entry.direction === direction &&
        now - entry.firstAt <= SHOWN_MS &&
        (entry.topic === 'strokes' || (entry.topic === 'stroke' && entry.author?.painter !== painter)),
    );
    const beat = beatOf(strokes[0]?.firstAt ?? 0);
    const entry = strokes.findLast(({ firstAt }) => beatOf(firstAt) === beat);
    if (entry === undefined) return null;
    const [peer = ''] = entry.peers;
    const id = `stroke ${beat}`;
    if (entry.author !== null) return { id, kind, peer, group: entry.author.group };
    return { id, kind: direction === 'sent' ? kind : 'strokes-in', peer };
  };
  return {
    outgoing: work.role === 'leader' ? carry('sent', 'stroke-out') : null,
    incoming: carry('received', 'stroke-in'),
  };
}

function upkeepTraffic({ work, log, now }: TrafficSource): Traffic {
  const pulse = (
    direction: LogEntry['direction'],
    topics: readonly string[],
    kind: Transfer['kind'],
  ): Transfer | null => {
    const entry = log.find(
      (one) => one.direction === direction && topics.includes(one.topic) && now - one.lastAt <= SHOWN_MS,
    );
    return entry === undefined ? null : { id: `${kind} ${beatOf(entry.lastAt)}`, kind };
  };
  if (work.hub !== null) {
    const isSilent = work.hub.state === 'silent';
    return { outgoing: null, incoming: isSilent ? null : pulse('received', ['heartbeat'], 'heartbeat') };
  }
  const election = ['pre-vote', 'vote-request', 'vote'];
  switch (work.role) {
    case 'follower':
      return {
        outgoing: null,
        incoming: work.leader?.isSilent === true ? null : pulse('received', ['heartbeat'], 'heartbeat'),
      };
    case 'leader':
      return {
        outgoing: pulse('sent', ['heartbeat'], 'heartbeat'),
        incoming: pulse('received', ['heartbeat', 'ack'], 'acks'),
      };
    case 'leaderless':
      return {
        outgoing: pulse('sent', election, 'vote-request'),
        incoming: pulse('received', election, 'replies'),
      };
    default:
      return { outgoing: null, incoming: null };
  }
}

function beatOf(time: number): number {
  return Math.floor(time / BEAT_MS);
}
