import { lookUp } from '#shared/base/table.ts';
import { zab } from '#shared/systems/zookeeper/replica.ts';
import { createHBase } from '#shared/systems/hbase/replica.ts';
import type { HBase } from '#shared/systems/hbase/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

const correct = createHBase(zab);

/** Deliberate bug: a region server reports a region as closed, but keeps serving it. */
export const closesInNameOnly: Protocol<HBase> = {
  ...correct,
  step(state, input, env) {
    const effects = correct.step(state, input, env);
    if (input.kind !== 'message' || input.message.kind !== 'close-region') return effects;
    const region = lookUp(state.server.regions, input.message.region);
    if (region?.closing !== undefined) region.open = true;
    return effects;
  },
};
