/** Free play without settings. In each of these systems every node holds the data, so every student has a part. */
export const READY_SETUPS = [
  { id: 'quorum-loss', system: 'etcd', workload: 'canvas' },
  { id: 'split-brain', system: 'last-write-wins', workload: 'canvas' },
  { id: 'merge', system: 'vector-clock', workload: 'canvas' },
] as const;
export type ReadySetup = (typeof READY_SETUPS)[number];

/** The size of a cluster that opens before anybody has joined. Bots fill it up for a smaller class. */
export const OPENING_NODES = 12;
/** Every node talks to every other, so a larger class shares nodes. */
const NODES_MAX = 300;

type ClusterKind = { readonly system: string; readonly workload: string };

export function readySetupOf(cluster: ClusterKind): ReadySetup | null {
  return (
    READY_SETUPS.find(({ system, workload }) => system === cluster.system && workload === cluster.workload) ??
    null
  );
}

/** Null after the last one, and for any other cluster. */
export function nextSetupAfter(cluster: ClusterKind): ReadySetup | null {
  const setup = readySetupOf(cluster);
  return setup === null ? null : (READY_SETUPS[READY_SETUPS.indexOf(setup) + 1] ?? null);
}

/** The size of a ready set-up's cluster for a class. */
export function nodesFor(students: number): number {
  return Math.min(NODES_MAX, Math.max(OPENING_NODES, students));
}
