import { keysOf } from '#shared/base/table.ts';
import { replicaSet } from '#shared/systems/mongodb/replica.ts';
import type { MongoDb } from '#shared/systems/mongodb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: retryable writes are not recorded, so a retry applies them again. */
export const forgetsRetries: Protocol<MongoDb> = {
  ...replicaSet,
  step(state, input, env) {
    for (const session of keysOf(state.data.sessions)) delete state.data.sessions[session];
    return replicaSet.step(state, input, env);
  },
};
