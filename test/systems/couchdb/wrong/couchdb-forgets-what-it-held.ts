import { keysOf } from '#shared/base/table.ts';
import { couchDb } from '#shared/systems/couchdb/replica.ts';
import { belongsAt } from '#shared/systems/couchdb/membership.ts';
import type { CouchShape } from '#shared/systems/couchdb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a shard's file is deleted as soon as the map changes, before the new copies have its data. */
export const forgetsWhatItHeld: Protocol<CouchShape> = {
  ...couchDb,
  step(state, input, env) {
    const effects = couchDb.step(state, input, env);
    const { documents } = state.durable;
    for (const key of keysOf(documents)) if (!belongsAt(state, key, state.self)) delete documents[key];
    return { ...effects, saves: true };
  },
};
