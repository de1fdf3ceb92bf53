import { cassandra } from '#shared/systems/cassandra/replica.ts';
import type { CassandraShape } from '#shared/systems/cassandra/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: pending replicas are not sent writes. */
export const forgetsPending: Protocol<CassandraShape> = {
  ...cassandra,
  step(state, input, env) {
    delete state.futures;
    const effects = cassandra.step(state, input, env);
    delete state.futures;
    return effects;
  },
};
