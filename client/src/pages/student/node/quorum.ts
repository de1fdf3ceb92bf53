import type { NodeId } from '#shared/sim/operation.ts';
import type { NodeSnapshot } from './node-snapshot.ts';

/** How many voters answer this node, itself included, and how many make a majority. */
export type Quorum = {
  readonly answering: number;
  /** The voters that it does not hear, although it has asked them and waited. */
  readonly overdue: number;
  readonly needed: number;
  readonly voters: number;
  /** Who votes: a large class's hubs, all nodes, or some of them. */
  readonly voterKind: 'hubs' | 'nodes' | 'some';
};

/** Null in a system that needs no majority. */
export function quorumOf(
  { id, system, view, peers }: NodeSnapshot,
  heard: ReadonlySet<NodeId>,
): Quorum | null {
  if (system.family !== 'majority') return null;
  const voters = view.members?.voters ?? [id, ...peers.map((peer) => peer.id)];
  const hasHubs = view.attached !== undefined || view.hub !== undefined;
  const everyNodeVotes = voters.length > peers.length;
  return {
    answering: voters.filter((node) => node === id || heard.has(node)).length,
    overdue: peers.filter((peer) => peer.isOverdue && !heard.has(peer.id) && voters.includes(peer.id)).length,
    needed: Math.floor(voters.length / 2) + 1,
    voters: voters.length,
    voterKind: hasHubs ? 'hubs' : everyNodeVotes ? 'nodes' : 'some',
  };
}

/** Even if every voter answers that it has not given up on, they are too few. */
export function isMissed({ voters, overdue, needed }: Quorum): boolean {
  return voters - overdue < needed;
}

export function isReached({ answering, needed }: Quorum): boolean {
  return answering >= needed;
}
