import type { World } from '#shared/engine/api.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { GroupAccount } from './account.ts';

/** Whether a group is served now, and whether it has been all along. */
export type GroupService = {
  readonly name: string;
  /** It says nothing of the nodes that are `down`. */
  readonly isServed: boolean;
  readonly down: readonly NodeId[];
  /** Null unless all its running nodes are served by one leader. */
  readonly leader: NodeId | null;
  /** How it came to be served after requests had failed. Null if none has, or if it is still not served. */
  readonly recovery: 'failover' | 'reconnection' | null;
};

/** Groups whose requests failed, and which are served again. */
export type Recovery = {
  readonly groups: readonly string[];
  /** Every group of the class is served, and by the same leader if there is one. */
  readonly isWholeClass: boolean;
  /** Null unless one leader serves all of `groups`. */
  readonly leader: NodeId | null;
  /** That leader took over after a request had failed. */
  readonly isFailover: boolean;
  /** The nodes that are not served all the same, in the groups of which a headline speaks. */
  readonly down: readonly NodeId[];
};

/** `unserved`: the group's requests that failed or stalled, at any time in the round. */
export function groupServiceOf(
  { leaders }: Pick<World, 'leaders'>,
  { name, ability, reads, shares, down }: GroupAccount,
  unserved: readonly OperationRecord[],
): GroupService {
  const isServed = ability === 'can' && (reads === null || reads === 'all');
  const leader = commonLeaderOf(shares);
  if (!isServed || unserved.length === 0) return { name, isServed, down, leader, recovery: null };
  const lastSentAt = unserved.reduce((latest, { invoked }) => Math.max(latest, invoked), 0);
  const earlierLeader = leaders.findLast(({ at }) => at <= lastSentAt)?.node;
  const isFailover = leader !== null && leader !== earlierLeader;
  return { name, isServed, down, leader, recovery: isFailover ? 'failover' : 'reconnection' };
}

/** Null unless a group has recovered. */
export function recoveryOf(groups: readonly GroupService[]): Recovery | null {
  const recovered = groups.filter(({ recovery }) => recovery !== null);
  if (recovered.length === 0) return null;
  const leader = commonLeaderOf(recovered);
  const isWholeClass = groups.every((group) => group.isServed && group.leader === leader);
  return {
    groups: recovered.map(({ name }) => name),
    isWholeClass,
    down: (isWholeClass ? groups : recovered).flatMap(({ down }) => down),
    leader,
    isFailover: leader !== null && recovered.some(({ recovery }) => recovery === 'failover'),
  };
}

function commonLeaderOf(parts: readonly { readonly leader: NodeId | null }[]): NodeId | null {
  const [leader = null, other] = new Set(parts.map((part) => part.leader));
  return other === undefined ? leader : null;
}
