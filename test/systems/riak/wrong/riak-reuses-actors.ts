import { keysOf } from '#shared/base/table.ts';
import { riakReplica } from '#shared/systems/riak/replica.ts';
import type { RiakShape } from '#shared/systems/riak/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a node forgets its actor epochs, and gives every vnode of a key the same actor ID. */
export const reusesActors: Protocol<RiakShape> = {
  ...riakReplica,
  step(state, input, env) {
    const effects = riakReplica.step(state, input, env);
    for (const key of keysOf(state.durable.epochs)) delete state.durable.epochs[key];
    return { ...effects, saves: true };
  },
};
