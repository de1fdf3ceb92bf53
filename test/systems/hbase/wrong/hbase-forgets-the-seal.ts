import { keysOf } from '#shared/base/table.ts';
import { zab } from '#shared/systems/zookeeper/replica.ts';
import { createHBase } from '#shared/systems/hbase/replica.ts';
import type { HBase } from '#shared/systems/hbase/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

const correct = createHBase(zab);

/** Deliberate bug: data nodes accept writes to a sealed log, so a region can have two writers. */
export const forgetsTheSeal: Protocol<HBase> = {
  ...correct,
  step(state, input, env) {
    for (const name of keysOf(state.logs)) {
      const log = state.logs[name];
      if (log !== undefined) log.sealed = false;
    }
    return correct.step(state, input, env);
  },
};
