import type { Command } from '#shared/engine/command.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import type { NodeId, OperationRequest } from '#shared/sim/operation.ts';
import { CUT_AB, HEADER } from './console-support.ts';

export const SIDES = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] } as const;

/** A class of five in two groups, of which the first has no majority. */
export class Played {
  readonly simulation: Simulation;

  constructor(system: string, workload = 'key-value') {
    const groups = { A: [...SIDES.A], B: [...SIDES.B] };
    this.simulation = new Simulation({ ...HEADER, system, workload, groups });
    this.simulation.advance(12_000);
  }

  give(command: Command, then = 0): this {
    this.simulation.apply({ seq: this.simulation.seq + 1, at: this.simulation.now, command, ref: null });
    this.simulation.advance(this.simulation.now + then);
    return this;
  }

  request(node: NodeId, operation: OperationRequest, then = 1000): this {
    return this.give({ kind: 'operate', node, operation }, then);
  }

  cut(then = 10_000): this {
    return this.give(CUT_AB, then);
  }

  heal(then = 10_000): this {
    return this.give({ kind: 'heal', between: null }, then);
  }
}
