import { digest } from '#shared/base/digest.ts';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { NodeId, OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import type { Setup } from '#shared/sim/setup.ts';
import { World } from '#shared/sim/world.ts';
import { etcd } from '#shared/systems/etcd/etcd.ts';
import { resolveKnobs, type RunnableSystem } from '#shared/systems/system.ts';
import { lastWriteWins } from '#shared/systems/textbook/last-write-wins.ts';
import { vectorClock } from '#shared/systems/textbook/vector-clock.ts';
import { canvas } from '#shared/workloads/canvas.ts';
import { applicationOn } from '#shared/workloads/driver.ts';
import { initialGroups } from '#shared/workloads/initial-groups.ts';

export const RELAYED = [lastWriteWins, vectorClock].map((system) => [system.id, system] as const);
export const WITH_HUBS = [['etcd', etcd] as const, ...RELAYED];

export const CUT: ClusterCommand = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
export const HEAL: ClusterCommand = { kind: 'heal', between: null };

/** A canvas's cluster on five hubs. With 15 nodes, n6 and n7 belong to n1, n8 and n9 to n2, and so on. */
export function hubSetup(system: RunnableSystem, size = 15, seed = 1): Setup {
  const nodes = Array.from({ length: size }, (_, index) => `n${index + 1}`);
  const knobs = resolveKnobs(system, { hubs: 5 }, size);
  const [a = [], b = []] = initialGroups(system, canvas, nodes, knobs);
  return {
    protocol: system.protocol,
    driver: applicationOn(system),
    knobs,
    nodes,
    groups: { A: [...a], B: [...b] },
    network: { delay: 10, jitter: 5 },
    rtoMaxMs: 5000,
    seed,
  };
}

/** A cluster that has had time to elect a leader. */
export function hubWorld(system: RunnableSystem, size?: number, seed?: number): World {
  const world = new World(hubSetup(system, size, seed));
  world.advance(4000);
  return world;
}

export function wait(world: World, duration: number): void {
  world.advance(world.now + duration);
}

/** Sends a request, and returns its record after `duration`. */
export function ask(
  world: World,
  node: NodeId,
  operation: OperationRequest,
  duration = 500,
): OperationRecord {
  const index = world.operations.length;
  world.apply({ kind: 'operate', node, operation });
  wait(world, duration);
  return world.operations[index] as OperationRecord;
}

export function stroke(key: string, value: string): OperationRequest {
  return { kind: 'reserve', key, value };
}

export function cut(from: readonly NodeId[], to: readonly NodeId[], oneWay = false): ClusterCommand {
  return { kind: 'cut', from: { nodes: [...from] }, to: { nodes: [...to] }, oneWay };
}

export function running(world: World): NodeId[] {
  return world.nodes.filter((node) => world.node(node).up);
}

export function holders(world: World, key: string): NodeId[] {
  return running(world).filter((node) => world.view(node).data[key] !== undefined);
}

/** How many different copies the running nodes hold, by values and versions. */
export function countCopies(world: World): number {
  const tables = [...new Set(running(world).map((node) => world.view(node).data))];
  const contentOf = (data: (typeof tables)[number]) =>
    Object.fromEntries(Object.entries(data).map(([key, { values, version }]) => [key, [values, version]]));
  return new Set(tables.map((data) => digest(contentOf(data)))).size;
}
