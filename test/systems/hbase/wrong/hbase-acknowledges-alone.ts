import { zab } from '#shared/systems/zookeeper/replica.ts';
import { createHBase } from '#shared/systems/hbase/replica.ts';
import type { HBase } from '#shared/systems/hbase/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

const correct = createHBase(zab);

/** Deliberate bug: a WAL entry counts as synced once a single data node has it. */
export const acknowledgesAlone: Protocol<HBase> = {
  ...correct,
  step(state, input, env) {
    if (input.kind === 'message' && input.message.kind === 'log-ack') {
      const { wal } = state.server;
      for (const node of wal.pipeline) wal.acknowledged[node] = input.message.length;
    }
    return correct.step(state, input, env);
  },
};
