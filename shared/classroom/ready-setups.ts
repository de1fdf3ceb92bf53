/** Free play without settings. In each of these systems every node holds the data, so every student has a part. */
export const READY_SETUPS = [
  { id: 'quorum-loss', system: 'etcd', workload: 'key-value' },
  { id: 'split-brain', system: 'last-write-wins', workload: 'key-value' },
  { id: 'merge', system: 'vector-clock', workload: 'cart' },
] as const;
export type ReadySetup = (typeof READY_SETUPS)[number];

/** The size of a cluster that opens before anybody has joined. */
export const OPENING_NODES = 12;
const NODES_MIN = 5;
/** Every node talks to every other, so a larger class shares nodes. */
const NODES_MAX = 100;

export function readySetupOf(cluster: {
  readonly system: string;
  readonly workload: string;
}): ReadySetup | null {
  return (
    READY_SETUPS.find(({ system, workload }) => system === cluster.system && workload === cluster.workload) ??
    null
  );
}

/** The size of a ready set-up's cluster for a class. */
export function nodesFor(students: number): number {
  return students === 0 ? OPENING_NODES : Math.min(NODES_MAX, Math.max(NODES_MIN, students));
}
