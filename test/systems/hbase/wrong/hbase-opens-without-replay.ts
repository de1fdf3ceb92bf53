import { keysOf } from '#shared/base/table.ts';
import { zab } from '#shared/systems/zookeeper/replica.ts';
import { createHBase } from '#shared/systems/hbase/replica.ts';
import type { HBase } from '#shared/systems/hbase/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

const correct = createHBase(zab);

/** Deliberate bug: the master reassigns a dead server's regions without replaying its log. */
export const opensWithoutReplay: Protocol<HBase> = {
  ...correct,
  step(state, input, env) {
    const recoveries = state.master?.recoveries ?? {};
    for (const server of keysOf(recoveries)) {
      const recovery = recoveries[server];
      if (recovery?.phase === 'read') Object.assign(recovery, { phase: 'replay', regions: {} });
    }
    return correct.step(state, input, env);
  },
};
