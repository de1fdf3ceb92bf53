import { keysOf } from '#shared/base/table.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import { membersOf } from '#shared/sim/members.ts';
import { HUBS } from './class-size.ts';

/** How many groups a teacher can choose for the canvas and free play. The first is the default. */
export const GROUP_COUNTS = [2, 3, 4, 5, 6] as const;
export type GroupCount = (typeof GROUP_COUNTS)[number];

/** Of two groups in a ready set-up, A has about this share of the nodes. */
export const MINORITY_SHARE = 0.4;

/**
 * The hubs of a large class. Two groups divide five into a minority and a majority. More groups have one each, so that
 * they are of equal size, have equal votes, and keep their hub in any cut between groups.
 */
export function hubsFor(groups: number): number {
  return groups > 2 ? groups : HUBS;
}

/** How many groups have a node. */
export function groupCountOf({ groups }: World): number {
  return keysOf(groups).filter((name) => (groups[name]?.length ?? 0) > 0).length;
}

/** The number of groups that the teacher has chosen for a cluster. Undefined if its system's sites decided it. */
export function chosenGroupCountOf({ world, header, plan }: Simulation): GroupCount | undefined {
  const sites = plan.system.sites?.(membersOf(header), plan.knobs).length;
  return GROUP_COUNTS.find((count) => count === groupCountOf(world) && count !== sites);
}
