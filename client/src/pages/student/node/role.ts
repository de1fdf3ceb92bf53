import type { NodeSnapshot } from './node-snapshot.ts';

/**
 * A node's job, in terms that fit every system. `alone`: it answers a request from its own copy. `peer`: it
 * asks whichever nodes store the key. `cache`: it watches a member, and has no vote.
 * `spare`: it has not joined the cluster.
 */
export type Role =
  | 'leader'
  | 'follower'
  | 'leaderless'
  | 'cache'
  | 'alone'
  | 'peer'
  | 'spare'
  | 'paused'
  | 'down';

/** In these, every node stores every key and answers before it tells the others. */
const ANSWERING_ALONE: ReadonlySet<string> = new Set(['last-write-wins', 'vector-clock']);

export function roleOf({ id, up, paused, system, view }: NodeSnapshot): Role {
  if (!up) return 'down';
  if (paused) return 'paused';
  if (view.role === 'spare' || view.role === 'cache') return view.role;
  if (ANSWERING_ALONE.has(system.id)) return 'alone';
  // Where keys have owners, a leader only assigns them, and no write goes through it.
  if (!system.hasLeader || system.judgeKey !== undefined) return 'peer';
  if (view.role === 'leader' || view.role === 'primary') return 'leader';
  return view.leader === null || view.leader === id ? 'leaderless' : 'follower';
}

/** Whether a system calls its leader the primary, as the wall then does. The canvas's wall always says leader. */
export function hasPrimary({ system, workload }: NodeSnapshot): boolean {
  return workload.id !== 'canvas' && (system.id === 'primary-replica' || system.id === 'mongodb');
}
