import { replicaSet } from '#shared/systems/mongodb/replica.ts';
import type { MongoDb } from '#shared/systems/mongodb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: the primary alone counts as a write majority. Elections are correct. */
export const commitsAlone: Protocol<MongoDb> = {
  ...replicaSet,
  init(config, durable) {
    const state = replicaSet.init(config, durable);
    return { ...state, set: { ...state.set, writeMajority: 1 } };
  },
};
