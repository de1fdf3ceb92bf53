import type { NodeId } from '#shared/sim/operation.ts';
import type { NodeSnapshot } from './node-snapshot.ts';

/** How many voters answer this node, itself included, and how many make a majority. */
export type Quorum = {
  readonly answering: number;
  readonly needed: number;
  readonly voters: number;
  readonly hasNonVoters: boolean;
};

/** Null in a system that needs no majority. */
export function quorumOf(
  { id, system, view, peers }: NodeSnapshot,
  heard: ReadonlySet<NodeId>,
): Quorum | null {
  if (system.family !== 'majority') return null;
  const voters = view.members?.voters ?? [id, ...peers.map((peer) => peer.id)];
  return {
    answering: voters.filter((node) => node === id || heard.has(node)).length,
    needed: Math.floor(voters.length / 2) + 1,
    voters: voters.length,
    hasNonVoters: voters.length <= peers.length,
  };
}

export function isReached({ answering, needed }: Quorum): boolean {
  return answering >= needed;
}
