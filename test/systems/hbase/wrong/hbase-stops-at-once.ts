import { keysOf } from '../../../../shared/base/table.ts';
import { zab } from '../../../../shared/systems/zookeeper/replica.ts';
import { createHBase } from '../../../../shared/systems/hbase/replica.ts';
import type { HBase } from '../../../../shared/systems/hbase/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

const right = createHBase(zab);

/** Wrong: nobody moves the regions of a server away that is to stop; it drops its log and goes. */
export const stopsAtOnce: Protocol<HBase> = {
  ...right,
  step(state, input, env) {
    if (input.kind === 'request' && input.request.kind === 'unload-server') {
      return {
        saves: false,
        outputs: [{ kind: 'reply', to: input.from, id: input.id, reply: { kind: 'done' } }],
      };
    }
    if (input.kind === 'request' && input.request.kind === 'stop-server') {
      for (const region of keysOf(state.server.regions)) delete state.server.regions[region];
    }
    return right.step(state, input, env);
  },
};
