import { replicaSet } from '#shared/systems/mongodb/replica.ts';
import type { MongoDb } from '#shared/systems/mongodb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: voters do not check that a candidate's oplog is up to date. */
export const electsTheStale: Protocol<MongoDb> = {
  ...replicaSet,
  step(state, input, env) {
    if (input.kind !== 'message' || input.message.kind !== 'request-votes') {
      return replicaSet.step(state, input, env);
    }
    const last = { term: Number.MAX_SAFE_INTEGER, index: 0 };
    return replicaSet.step(state, { ...input, message: { ...input.message, last } }, env);
  },
};
