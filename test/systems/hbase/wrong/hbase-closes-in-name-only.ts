import { lookUp } from '../../../../shared/base/table.ts';
import { zab } from '../../../../shared/systems/zookeeper/replica.ts';
import { createHBase } from '../../../../shared/systems/hbase/replica.ts';
import type { HBase } from '../../../../shared/systems/hbase/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

const right = createHBase(zab);

/** Wrong: a region server that is told to close a region says that it has, and goes on serving it. */
export const closesInNameOnly: Protocol<HBase> = {
  ...right,
  step(state, input, env) {
    const effects = right.step(state, input, env);
    if (input.kind !== 'message' || input.message.kind !== 'close-region') return effects;
    const region = lookUp(state.server.regions, input.message.region);
    if (region?.closing !== undefined) region.open = true;
    return effects;
  },
};
