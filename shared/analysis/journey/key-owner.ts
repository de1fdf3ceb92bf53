import { lookUp } from '../../base/table.ts';
import type { Simulation } from '../../engine/api.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { ReplicaView } from '../../sim/protocol.ts';
import { partitionOf } from '../../systems/dynamodb/placement.ts';
import { KeyProbe } from './key-probe.ts';

/** Whether a node leads the key. A DynamoDB node leads some partitions and follows in others, so its role says nothing. */
export function leadsKey(
  { plan }: Simulation,
  probe: KeyProbe,
  key: string,
  node: NodeId,
  view: ReplicaView,
): boolean {
  if (plan.system.id !== 'dynamodb') return probe.leads(node, view);
  const partition = `p${partitionOf(key, Number(plan.knobs['partitions']))}`;
  const groups = view.facts.find(([label]) => label === 'leads')?.[1].split(', ') ?? [];
  return probe.isRunning(node) && groups.some((group) => group.split(' ')[0] === partition);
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
    return hasMovingCopy(probe)
      ? lookUp(view.data, key) !== undefined
      : leadsKey(simulation, probe, key, node, view);
  };
  return (
    (probe.owners ?? simulation.world.nodes).find((node) => probe.isRunning(node) && isInCharge(node)) ?? null
  );
}
