import { MINORITY_SHARE } from '#shared/round/groups.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** How many students are already in A and in B. */
export type GroupSizes = readonly [a: number, b: number];

/** However many of its students have left, A keeps this share of the nodes. */
const MINORITY_SHARE_MIN = 1 / 3;

/**
 * Shrinks a system's default group A to about 40% of the nodes, so that the wall shows a clear minority. `students`
 * keep their groups, so A differs from that share if this gives each of them a node.
 */
export function canvasGroups(
  members: readonly NodeId[],
  defaultA: readonly NodeId[],
  voters: readonly NodeId[],
  students: GroupSizes,
): NodeId[][] {
  const size = minoritySize(members.length, students);
  const votersFirst = defaultA.toSorted((a, b) => Number(voters.includes(b)) - Number(voters.includes(a)));
  const inA = new Set(votersFirst.slice(0, size));
  return [members.filter((node) => inA.has(node)), members.filter((node) => !inA.has(node))];
}

/** How many of the students' nodes are in A. */
export function minoritySize(nodes: number, [inA, inB]: GroupSizes): number {
  const usual = Math.round(nodes * MINORITY_SHARE);
  if (inA + inB > nodes) return usual;
  return Math.max(Math.ceil(nodes * MINORITY_SHARE_MIN), inA, Math.min(usual, nodes - inB));
}
