import { cassandra } from '../../../../shared/systems/cassandra/replica.ts';
import type { CassandraShape } from '../../../../shared/systems/cassandra/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

/** Wrong: who is on the way in, or takes over what another leaves behind, is not sent what is written meanwhile. */
export const forgetsPending: Protocol<CassandraShape> = {
  ...cassandra,
  step(state, input, env) {
    delete state.futures;
    const effects = cassandra.step(state, input, env);
    delete state.futures;
    return effects;
  },
};
