import { lookUp } from '../../base/table.ts';
import type { Simulation } from '../../engine/api.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { ReplicaView } from '../../sim/protocol.ts';
import { partitionOf } from '../../systems/dynamodb/placement.ts';
import { regionOf } from '../../systems/hbase/regions.ts';
import { KeyProbe } from './key-probe.ts';

/** Whether a node leads the key. A DynamoDB node leads some partitions and follows in others, so its role says nothing. */
export function leadsKey(probe: KeyProbe, node: NodeId, view: ReplicaView): boolean {
  if (probe.system.id !== 'dynamodb') return probe.leads(node, view);
  const partition = `p${partitionOf(probe.key, Number(probe.knobs['partitions']))}`;
  const groups = view.facts.find(([label]) => label === 'leads')?.[1].split(', ') ?? [];
  return probe.isRunning(node) && groups.some((group) => group.split(' ')[0] === partition);
}

/** The nodes of each region, if regions replicate the key independently of each other. */
export function regionsOf({ system, nodes, knobs }: KeyProbe): readonly (readonly NodeId[])[] | undefined {
  return knobs['mode'] === 'global-eventual' ? system.sites?.(nodes, knobs) : undefined;
}

export function areInOneRegion(probe: KeyProbe, one: NodeId, other: NodeId): boolean {
  const region = regionsOf(probe)?.find((nodes) => nodes.includes(one));
  return region?.includes(other) !== false;
}

/** The DynamoDB replicas that serve the key for a client, and those of them that act as leaders. */
export function replicationGroupOf(
  probe: KeyProbe,
  client: NodeId,
): { readonly members: readonly NodeId[]; readonly leaders: readonly NodeId[] } {
  const members = (probe.owners ?? []).filter((node) => areInOneRegion(probe, client, node));
  return { members, leaders: members.filter((node) => leadsKey(probe, node, probe.view(node))) };
}

/** Whether an HBase node has the key's region open. It may hold no row yet. */
export function servesRegion({ system, key }: KeyProbe, { facts }: Pick<ReplicaView, 'facts'>): boolean {
  if (system.id !== 'hbase') return false;
  return (
    facts
      .find(([label]) => label === 'regions')?.[1]
      .split(' ')
      .includes(regionOf(key)) === true
  );
}

/** Whether the key has one copy, which moves to whichever node is in charge of it. */
export function hasMovingCopy({ system, owners }: KeyProbe): boolean {
  return system.family === 'owner' && owners === null;
}

/** The node that is in charge of a key now; null if none is. */
export function ownerOf(simulation: Simulation, key: string): NodeId | null {
  const probe = new KeyProbe(simulation, key);
  if (probe.hasSingleLeader) return probe.leaders()[0] ?? null;
  const isInCharge = (node: NodeId): boolean => {
    const view = probe.view(node);
    return hasMovingCopy(probe) ? lookUp(view.data, key) !== undefined : leadsKey(probe, node, view);
  };
  return (
    (probe.owners ?? simulation.world.nodes).find((node) => probe.isRunning(node) && isInCharge(node)) ?? null
  );
}
