import { FULL_MEMBERS_MAX, HUBS, STUDENT_NODES_MAX } from './class-size.ts';

/** Free play without settings. In each of these systems every node holds the data, so every student has a part. */
export const READY_SETUPS = [
  { id: 'quorum-loss', system: 'etcd', workload: 'canvas' },
  { id: 'split-brain', system: 'last-write-wins', workload: 'canvas' },
  { id: 'merge', system: 'vector-clock', workload: 'canvas' },
] as const;
export type ReadySetup = (typeof READY_SETUPS)[number];

/** The size of a cluster that opens before anybody has joined. Bots fill it up for a smaller class. */
export const OPENING_NODES = 12;
/** A cluster cannot grow during a round, so a large class has nodes in reserve for latecomers. */
const RESERVE = { share: 0.1, min: 20 };

/** A server's limits: for a cluster without hubs, and for all clusters of a class together. */
export type NodeLimits = { readonly cluster: number; readonly classroom: number };

const NO_LIMITS: NodeLimits = { cluster: Infinity, classroom: Infinity };

type ClusterKind = { readonly system: string; readonly workload: string };

/** The fields of a `ClusterSetup` that a ready set-up decides. */
type ReadyForm = ClusterKind & {
  readonly nodes: number;
  readonly spares: number;
  readonly knobs: { readonly hubs?: number };
};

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

/** How many nodes a class needs for its students. Hubs are not counted. */
export function nodesFor(students: number): number {
  if (students <= FULL_MEMBERS_MAX) return Math.max(OPENING_NODES, students);
  return Math.min(STUDENT_NODES_MAX, students + Math.max(RESERVE.min, Math.ceil(students * RESERVE.share)));
}

/** A ready set-up's cluster for a class, with a node for each student as far as the limits allow. */
export function readyForm(
  { system, workload }: ClusterKind,
  students: number,
  limits: NodeLimits = NO_LIMITS,
): ReadyForm {
  const form = { system, workload, spares: 0 };
  const nodes = nodesFor(students);
  if (nodes > FULL_MEMBERS_MAX && limits.classroom > FULL_MEMBERS_MAX + HUBS)
    return { ...form, nodes: Math.min(nodes + HUBS, limits.classroom), knobs: { hubs: HUBS } };
  return { ...form, nodes: Math.min(nodes, FULL_MEMBERS_MAX, limits.cluster, limits.classroom), knobs: {} };
}
