import { keysOf, lookUp } from '#shared/base/table.ts';
import { studentNodesOf } from '#shared/round/class-size.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** Assigns free nodes: preferred ones first, then those in the group with the fewest students, then in node order. */
export class Seating {
  readonly #simulation: Simulation;
  readonly #preferred: readonly NodeId[];
  /** Free seats in assignment order. Valid until a seat is vacated or the groups change. */
  #order: NodeId[] = [];
  #groups: Simulation['world']['groups'] | null = null;
  readonly #reserved = new Set<NodeId>();

  constructor(simulation: Simulation, preferred: readonly NodeId[] = []) {
    this.#simulation = simulation;
    this.#preferred = preferred;
  }

  /** Reserves the next free seat until `release`; null if there is none. */
  reserve(): NodeId | null {
    if (this.#groups !== this.#simulation.world.groups) this.#computeOrder();
    let node = this.#order.shift();
    while (node !== undefined && this.#isTaken(node)) node = this.#order.shift();
    if (node === undefined) return null;
    this.#reserved.add(node);
    return node;
  }

  /** Like `reserve`, but prefers `node`. */
  reserveOwn(node: NodeId): NodeId | null {
    if (this.#isTaken(node)) return this.reserve();
    this.#reserved.add(node);
    this.#order = this.#order.filter((other) => other !== node);
    return node;
  }

  /** The fraction of nodes that are free, from 0 to 1. */
  get free(): number {
    if (this.#groups !== this.#simulation.world.groups) this.#computeOrder();
    return this.#order.length / this.#simulation.header.nodes.length;
  }

  /** Ends a reservation, once the seat is recorded or the join has failed. */
  release(node: NodeId): void {
    this.#reserved.delete(node);
    if (!this.#isTaken(node)) this.changed();
  }

  /** Invalidates the order, because a seat may have become free. */
  changed(): void {
    this.#groups = null;
  }

  #isTaken(node: NodeId): boolean {
    return this.#reserved.has(node) || lookUp(this.#simulation.class.seats, node)?.by === 'student';
  }

  /** Computes the order once: scanning all seats on every join would stall a large class. */
  #computeOrder(): void {
    this.#groups = this.#simulation.world.groups;
    const occupancyByGroup = new Map<string | null, { free: NodeId[]; students: number }>();
    const groups = groupsOf(this.#simulation);
    for (const node of studentNodesOf(this.#simulation.header)) {
      const group = groups.get(node) ?? null;
      const occupancy = occupancyByGroup.get(group) ?? { free: [], students: 0 };
      occupancyByGroup.set(group, occupancy);
      if (this.#isTaken(node)) occupancy.students++;
      else occupancy.free.push(node);
    }
    const open = [...occupancyByGroup.values()].filter(({ free }) => free.length > 0);
    const balanced = open
      .flatMap(({ free, students }) => free.map((node, index) => ({ node, crowd: students + index })))
      .sort((a, b) => a.crowd - b.crowd)
      .map(({ node }) => node);
    this.#order = [...new Set([...this.#preferred.filter((node) => !this.#isTaken(node)), ...balanced])];
  }
}

/** Maps each node to the group shown to its student: the first by name that contains it. */
export function groupsBy(
  nodes: readonly NodeId[],
  groups: Simulation['world']['groups'],
): ReadonlyMap<NodeId, string | null> {
  const all = new Map<NodeId, string | null>(nodes.map((node) => [node, null]));
  for (const name of keysOf(groups).reverse()) for (const node of groups[name] ?? []) all.set(node, name);
  return all;
}

/** `groupsBy` for a simulation's current groups, cached. */
export function groupsOf(simulation: Simulation): ReadonlyMap<NodeId, string | null> {
  const { groups } = simulation.world;
  const byNode = groupsCache.get(groups) ?? groupsBy(simulation.header.nodes, groups);
  groupsCache.set(groups, byNode);
  return byNode;
}

/** Keyed by identity: a change of groups always creates a new object. */
const groupsCache = new WeakMap<Simulation['world']['groups'], ReadonlyMap<NodeId, string | null>>();
