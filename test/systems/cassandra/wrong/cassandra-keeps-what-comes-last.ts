import { cassandra } from '#shared/systems/cassandra/replica.ts';
import type { CassandraShape } from '#shared/systems/cassandra/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a replica keeps the cell that arrives last, whatever its timestamp. */
export const keepsWhatComesLast: Protocol<CassandraShape> = {
  ...cassandra,
  step(state, input, env) {
    const effects = cassandra.step(state, input, env);
    if (input.kind === 'message' && input.message.kind === 'mutate') {
      const { key, cells } = input.message;
      state.durable.rows[key] = { ...state.durable.rows[key], ...cells };
    }
    return { ...effects, saves: true };
  },
};
