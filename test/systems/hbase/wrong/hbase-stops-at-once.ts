import { keysOf } from '#shared/base/table.ts';
import { zab } from '#shared/systems/zookeeper/replica.ts';
import { createHBase } from '#shared/systems/hbase/replica.ts';
import type { HBase } from '#shared/systems/hbase/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

const correct = createHBase(zab);

/** Deliberate bug: a server is stopped without being unloaded, and deletes its log with its regions still in it. */
export const stopsAtOnce: Protocol<HBase> = {
  ...correct,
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
    return correct.step(state, input, env);
  },
};
