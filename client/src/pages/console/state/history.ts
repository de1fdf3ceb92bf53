import type { SideReport } from '#shared/analysis/situation.ts';
import { isCorrectRefusal, markOf, type OutcomeClass } from '#shared/describe/outcome.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { isAdministration, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import { sideName } from '#client/src/text/faults.ts';

/** Operation counts by outcome class, including pending operations. */
export type Tally = Readonly<Record<OutcomeClass, number>>;

/**
 * An incremental index of each node's latest operation, which avoids scanning thousands of operations ten times a
 * second. It resets when given a different simulation.
 */
export class History {
  #simulation: Simulation | null = null;
  #seen = 0;
  #last = new Map<NodeId, OperationRecord>();

  /** The node's latest operation; undefined before its first. */
  last(node: NodeId): OperationRecord | undefined {
    return this.#last.get(node);
  }

  read(simulation: Simulation): void {
    const { operations } = simulation.world;
    if (simulation !== this.#simulation || operations.length < this.#seen) {
      this.#simulation = simulation;
      this.#seen = 0;
      this.#last = new Map();
    }
    for (; this.#seen < operations.length; this.#seen++) {
      const operation = operations[this.#seen];
      if (operation !== undefined) this.#last.set(operation.node, operation);
    }
  }
}

/** The latest operations, newest first. They are copied so that a later outcome is detected as a change. */
export function latest(simulation: Simulation, count: number): OperationRecord[] {
  return simulation.world.operations
    .slice(-count)
    .reverse()
    .map((operation) => ({ ...operation }));
}

/** Counts these nodes' operations by their mark, from virtual time `since` onwards. */
export function tally(simulation: Simulation, nodes: readonly NodeId[], since: number): Tally {
  const nodeSet = new Set(nodes);
  const counts = { ok: 0, fail: 0, info: 0, open: 0 };
  const { operations } = simulation.world;
  for (let i = operations.length - 1; i >= 0; i--) {
    const operation = operations[i];
    // Operations are in invocation order, so the rest are older still.
    if (operation === undefined || operation.invoked < since) break;
    if (!nodeSet.has(operation.node) || isAdministration(operation.kind)) continue;
    counts[isCorrectRefusal(operation) ? 'ok' : markOf(operation)]++;
  }
  return counts;
}

/** The outcome counts of one side of the cluster. */
export type SideTally = {
  /** Stable while the side has the same nodes. */
  readonly key: string;
  readonly name: string;
  readonly groups: readonly string[];
  readonly tally: Tally;
};

/** Counts outcomes per side. The counts restart when the sides change, to show what each side can do now. */
export class SideTallies {
  #key: string | null = null;
  #since = 0;

  /** Virtual time from which operations are counted. */
  get since(): number {
    return this.#since;
  }

  read(simulation: Simulation, sides: readonly SideReport[]): readonly SideTally[] {
    const key = sides.map((side) => side.nodes.join(' ')).join(' | ');
    if (key !== this.#key) {
      this.#since = this.#key === null ? 0 : simulation.now;
      this.#key = key;
    }
    return sides.map((side) => ({
      key: side.nodes.join(' '),
      name: sideName(side),
      groups: side.groups,
      tally: tally(simulation, side.nodes, this.#since),
    }));
  }
}
