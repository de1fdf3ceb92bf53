import type { NodeId } from '#shared/sim/operation.ts';
import type { Knobs } from '#shared/systems/system.ts';
import type { Peer } from './contacts.ts';
import type { NodeSnapshot } from './node-snapshot.ts';
import { quorumOf, type Quorum } from './quorum.ts';
import { roleOf, type Role } from './role.ts';

/** Longer than the gap between two heartbeats in any system, by default. Virtual milliseconds. */
export const SILENCE_MS = 2500;
const MISSED_HEARTBEATS = 5;

/** The one node that a phone talks to in a large class. `leaderless`: a member that answers, but cannot confirm. */
export type Hub = {
  readonly kind: 'member' | 'relay';
  readonly id: NodeId;
  readonly state: 'answering' | 'leaderless' | 'silent';
};

/** What a node is doing, and whom it hears doing it. */
export type NodeWork = {
  readonly role: Role;
  /** A follower's leader, and when it was last heard. */
  readonly leader: { readonly id: NodeId; readonly heardAt: number; readonly isSilent: boolean } | null;
  /** Null unless the node is running, and attached to one. */
  readonly hub: Hub | null;
  /** The peers that it hears. A follower needs to hear only its leader, however healthy the others are. */
  readonly heard: ReadonlySet<NodeId>;
  /** The peers whose answer it misses. One that it has no reason to talk to is neither heard nor silent. */
  readonly silent: ReadonlySet<NodeId>;
  /** Only a leader, or a node that is looking for one, talks to every voter and so can count them. */
  readonly quorum: Quorum | null;
};

/** The silence that is normal between heartbeats, which a teacher can slow down. */
export function silenceLimitOf({ heartbeat, heartbeatMs, tickTime }: Readonly<Knobs>): number {
  return Math.max(SILENCE_MS, 1.25 * Number(heartbeat ?? heartbeatMs ?? tickTime ?? 0));
}

/** Whether a follower has missed several heartbeats. With frequent ones, that shows long before its leader is silent. */
export function isLeaderQuiet(node: {
  readonly now: number;
  readonly work: NodeWork;
  readonly knobs: Readonly<Knobs>;
}): boolean {
  const { leader } = node.work;
  const limitMs = MISSED_HEARTBEATS * Number(node.knobs['heartbeatMs'] ?? Infinity);
  return leader !== null && (leader.isSilent || node.now - leader.heardAt > limitMs);
}

/** Uses nothing but the node's own view, so it cannot tell what happens across a partition. */
export function nodeWorkOf(node: NodeSnapshot, roleSince: number, silenceMs: number): NodeWork {
  const { now, view, peers } = node;
  const role = roleOf(node);
  const idsOf = (matches: (peer: Peer) => boolean): Set<NodeId> =>
    new Set(peers.filter(matches).map(({ id }) => id));
  const none = new Set<NodeId>();
  const idle = { role, leader: null, hub: null, heard: none, silent: none, quorum: null };
  const talkingTo = (id: NodeId, isSilent: boolean): NodeWork => ({
    ...idle,
    [isSilent ? 'silent' : 'heard']: new Set([id]),
  });
  const isHeardSince = ({ heardAt, silent }: Peer, time: number): boolean =>
    !silent && heardAt !== null && heardAt >= time;
  const silent = idsOf((peer) => peer.silent);

  const hub = role === 'cache' || role === 'alone' ? hubOf(view) : null;
  if (hub !== null) return { ...talkingTo(hub.id, hub.state === 'silent'), hub };
  switch (role) {
    case 'follower': {
      const id = view.leader ?? '';
      const heardAt = peers.find((peer) => peer.id === id)?.heardAt ?? 0;
      const isSilent = now - heardAt > silenceMs;
      return { ...talkingTo(id, isSilent), leader: { id, heardAt, isSilent } };
    }
    case 'leader':
    case 'leaderless': {
      // Those heard before the leader was lost say nothing about the election.
      const since = role === 'leader' ? now - silenceMs : roleSince;
      // An election can have long pauses, so a voter counts until it also leaves a message unanswered.
      const heard = idsOf((peer) =>
        isHeardSince(peer, peer.isOverdue ? Math.max(since, now - silenceMs) : since),
      );
      return { ...idle, heard, silent, quorum: quorumOf(node, heard) };
    }
    case 'alone':
    case 'peer':
      return { ...idle, heard: idsOf((peer) => isHeardSince(peer, now - silenceMs)), silent };
    default:
      return idle;
  }
}

function hubOf({ hub, role, leader }: NodeSnapshot['view']): Hub | null {
  if (hub === undefined) return null;
  const kind = role === 'cache' ? 'member' : 'relay';
  if (!hub.isAnswering) return { kind, id: hub.node, state: 'silent' };
  return { kind, id: hub.node, state: kind === 'member' && leader === null ? 'leaderless' : 'answering' };
}
