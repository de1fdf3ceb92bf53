import { keysOf } from '#shared/base/table.ts';
import { cassandra } from '#shared/systems/cassandra/replica.ts';
import type { CassandraShape } from '#shared/systems/cassandra/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: one acknowledgement satisfies any consistency level. */
export const acknowledgesAlone: Protocol<CassandraShape> = {
  ...cassandra,
  step(state, input, env) {
    if (input.kind === 'message' && input.message.kind === 'mutated') {
      for (const id of keysOf(state.work)) {
        const work = state.work[id];
        if (work?.kind === 'write' && id === input.message.id) work.received = work.required;
      }
    }
    return cassandra.step(state, input, env);
  },
};
