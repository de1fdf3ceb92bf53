import type { NodeId } from '../../../../../../shared/sim/operation.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import { peersHeardSince, quorumOf, type Quorum } from './quorum.ts';
import { roleOf, type Role } from './role.ts';

/** Longer than the gap between two heartbeats in any system. Virtual milliseconds. */
export const SILENCE_MS = 2500;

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
  /** The peers that it hears. A follower hears only its leader, however healthy the others are. */
  readonly heard: ReadonlySet<NodeId>;
  /** Only a leader, or a node that is looking for one, talks to every voter and so can count them. */
  readonly quorum: Quorum | null;
};

/** Virtual times at which something began, as this node saw it. */
export type Beginnings = { readonly role: number; readonly picture: number };

/** Uses nothing but the node's own view, so it cannot tell what happens across a partition. */
export function nodeWorkOf(nodeView: OwnNodeView, since: Beginnings): NodeWork {
  const { now, view, peers } = nodeView;
  const role = roleOf(nodeView);
  const idle = { role, leader: null, hub: null, heard: new Set<NodeId>(), quorum: null };
  if (role === 'cache' || (role === 'alone' && view.hub !== undefined)) return { ...idle, hub: hubOf(view) };
  switch (role) {
    case 'follower': {
      const heardAt = peers.find(({ id }) => id === view.leader)?.heardAt ?? since.role;
      return { ...idle, leader: { id: view.leader ?? '', heardAt, isSilent: now - heardAt > SILENCE_MS } };
    }
    case 'leader':
    case 'leaderless': {
      // Those heard before the leader was lost say nothing about the election.
      const heard = peersHeardSince(nodeView, role === 'leader' ? now - SILENCE_MS : since.role);
      return { ...idle, heard, quorum: quorumOf(nodeView, heard) };
    }
    case 'alone':
    case 'peer':
      // These nodes talk only when somebody paints, so a recent silence is no fault.
      return { ...idle, heard: peersHeardSince(nodeView, since.picture) };
    default:
      return idle;
  }
}

function hubOf({ hub, role, leader }: OwnNodeView['view']): Hub | null {
  if (hub === undefined) return null;
  const kind = role === 'cache' ? 'member' : 'relay';
  if (!hub.isAnswering) return { kind, id: hub.node, state: 'silent' };
  return { kind, id: hub.node, state: kind === 'member' && leader === null ? 'leaderless' : 'answering' };
}
