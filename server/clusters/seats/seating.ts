import { keysOf, lookUp } from '../../../shared/base/table.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';

/** Gives away the bots' nodes: the preferred ones first, then where the group has fewest students, then in the order of the nodes. */
export class Seating {
  readonly #simulation: Simulation;
  readonly #preferred: readonly NodeId[];
  /** Free seats in the order in which they are given away, while nobody stands up and groups stay as they are. */
  #order: NodeId[] = [];
  #groups: Simulation['world']['groups'] | null = null;
  readonly #reserved = new Set<NodeId>();

  constructor(simulation: Simulation, preferred: readonly NodeId[] = []) {
    this.#simulation = simulation;
    this.#preferred = preferred;
  }

  /** Keeps the next free seat for somebody until it is taken or released; null when there is none. */
  reserve(): NodeId | null {
    if (this.#groups !== this.#simulation.world.groups) this.#arrange();
    let node = this.#order.shift();
    while (node !== undefined && this.#isTaken(node)) node = this.#order.shift();
    if (node === undefined) return null;
    this.#reserved.add(node);
    return node;
  }

  /** Like `reserve`, but `node` if that is free. */
  reserveOwn(node: NodeId): NodeId | null {
    if (this.#isTaken(node)) return this.reserve();
    this.#reserved.add(node);
    this.#order = this.#order.filter((other) => other !== node);
    return node;
  }

  /** The share of its nodes that nobody sits at, from 0 to 1. */
  get free(): number {
    if (this.#groups !== this.#simulation.world.groups) this.#arrange();
    return this.#order.length / this.#simulation.header.nodes.length;
  }

  /** The recording says who sits there, or nobody does. */
  release(node: NodeId): void {
    this.#reserved.delete(node);
    if (!this.#isTaken(node)) this.changed();
  }

  /** A seat may be free again. */
  changed(): void {
    this.#groups = null;
  }

  #isTaken(node: NodeId): boolean {
    return this.#reserved.has(node) || lookUp(this.#simulation.class.seats, node)?.by === 'student';
  }

  /** Once for a whole class that comes in, where each one's look at everybody's seat would be a stall. */
  #arrange(): void {
    this.#groups = this.#simulation.world.groups;
    const crowds = new Map<string | null, { free: NodeId[]; students: number }>();
    for (const [node, group] of groupsOf(this.#simulation)) {
      const crowd = crowds.get(group) ?? { free: [], students: 0 };
      crowds.set(group, crowd);
      if (this.#isTaken(node)) crowd.students++;
      else crowd.free.push(node);
    }
    const open = [...crowds.values()].filter(({ free }) => free.length > 0);
    const balanced = open
      .flatMap(({ free, students }) => free.map((node, index) => ({ node, crowd: students + index })))
      .sort((a, b) => a.crowd - b.crowd)
      .map(({ node }) => node);
    this.#order = [...new Set([...this.#preferred.filter((node) => !this.#isTaken(node)), ...balanced])];
  }
}

/** The group a student is told to be in: the first by name that holds the node. */
export function groupsBy(
  nodes: readonly NodeId[],
  groups: Simulation['world']['groups'],
): ReadonlyMap<NodeId, string | null> {
  const all = new Map<NodeId, string | null>(nodes.map((node) => [node, null]));
  for (const name of keysOf(groups).reverse()) for (const node of groups[name] ?? []) all.set(node, name);
  return all;
}

/** The same as a run has them now. */
export function groupsOf(simulation: Simulation): ReadonlyMap<NodeId, string | null> {
  const { groups } = simulation.world;
  const known = found.get(groups) ?? groupsBy(simulation.header.nodes, groups);
  found.set(groups, known);
  return known;
}

/** Found once for each state of the groups: whoever changes them makes new ones. */
const found = new WeakMap<Simulation['world']['groups'], ReadonlyMap<NodeId, string | null>>();
