import { clone } from '../base/json.ts';
import type { Driver } from '../sim/driver.ts';
import { describeBody } from '../sim/describe.ts';
import { membersOf } from '../sim/members.ts';
import { Mirror } from '../sim/mirror.ts';
import { unpackMirror, type SeatMirror } from '../sim/seat.ts';
import { resolveKnobs, type Knobs, type RunnableSystem } from '../systems/system.ts';
import { definitionOf } from '../workloads/definition.ts';
import type { Workload } from '../workloads/workload.ts';
import type { Choice, PackedSeat, Plan } from './api.ts';

/** The code that the nodes of one class run on. A phone has loaded that of its own class and no other. */
export type NodeComponents = {
  readonly system: RunnableSystem;
  readonly workload: Workload;
  readonly driver: Driver;
};

/** What people read of a class that runs on these parts with these settings. */
export function planWith(parts: NodeComponents, knobs: Knobs): Plan {
  const { system, workload, driver } = parts;
  const { protocol } = system;
  return { system, workload, knobs, describe: (body) => describeBody({ protocol, driver }, body) };
}

/** A student's own node, run from these parts. */
export class SeatedNode extends Mirror {
  readonly plan: Plan;

  /** Throws KnobError for settings that cannot be, and RangeError for a seat of another definition. */
  constructor(parts: NodeComponents, choice: Choice, seat: PackedSeat) {
    const knobs = resolveKnobs(parts.system, choice.knobs, membersOf(choice).length);
    const definition = definitionOf(parts.system, parts.driver, knobs, choice);
    // A copy, because the same seat may be begun with again.
    super(definition, clone(unpackMirror(definition, seat as SeatMirror)));
    this.plan = planWith(parts, knobs);
  }
}
