import { keysOf } from '#shared/base/table.ts';
import { cassandra } from '#shared/systems/cassandra/replica.ts';
import type { CassandraShape } from '#shared/systems/cassandra/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a condition is checked against the coordinator's own copy, followed by a plain write. */
export const checksThenWrites: Protocol<CassandraShape> = {
  ...cassandra,
  step(state, input, env) {
    if (input.kind !== 'request' || input.request.kind !== 'write' || input.request.condition === null) {
      return cassandra.step(state, input, env);
    }
    const { request, from, id } = input;
    if (keysOf(state.durable.rows[request.key] ?? {}).length > 0) return cassandra.step(state, input, env);
    const plain = { ...input, request: { ...request, condition: null } };
    const { saves, outputs } = cassandra.step(state, plain, env);
    const reply = { kind: 'conditional', applied: true, value: null } as const;
    const others = outputs.filter(({ kind }) => kind !== 'reply');
    return { saves, outputs: [...others, { kind: 'reply', to: from, id, reply }] };
  },
};
