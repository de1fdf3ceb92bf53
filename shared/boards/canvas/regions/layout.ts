import { FULL_MEMBERS_MAX } from '../../../round/class-size.ts';
import { nodesFor, type NodeLimits, type ReadyForm } from '../../../round/ready-form.ts';
import type { NodeId } from '../../../sim/operation.ts';
import { REGIONS, type RegionsSetup } from './setups.ts';

/** The failover system has no hubs, so in a larger class some students share a node. */
export function regionsForm(
  { system, workload, knobs }: RegionsSetup,
  students: number,
  limits?: NodeLimits,
): ReadyForm {
  const nodes = Math.min(
    nodesFor(students),
    FULL_MEMBERS_MAX,
    limits?.cluster ?? Infinity,
    limits?.classroom ?? Infinity,
  );
  return {
    system,
    workload,
    knobs,
    nodes: fitsRegions(nodes) ? nodes : REGIONS.length,
    spares: 0,
    groups: REGIONS.length,
  };
}

/** Whether any two regions are a majority of this many nodes. */
export function fitsRegions(nodes: number): boolean {
  return 2 * Math.ceil(nodes / REGIONS.length) < nodes;
}

/**
 * Deals the nodes in turn. A replica's failover timeout grows with its position in the cluster, so each region needs a
 * node near the front.
 */
export function regionsOf(nodes: readonly NodeId[]): NodeId[][] {
  return REGIONS.map((_, region) => nodes.filter((_node, index) => index % REGIONS.length === region));
}
