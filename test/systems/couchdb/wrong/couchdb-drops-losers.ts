import { keysOf } from '#shared/base/table.ts';
import { couchDb } from '#shared/systems/couchdb/replica.ts';
import type { CouchShape } from '#shared/systems/couchdb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: only a conflict's winner is kept, as with last write wins. */
export const dropsLosers: Protocol<CouchShape> = {
  ...couchDb,
  step(state, input, env) {
    const effects = couchDb.step(state, input, env);
    const { documents } = state.durable;
    for (const key of keysOf(documents)) {
      const entry = documents[key];
      if (entry !== undefined && entry.revisions.length > 1) {
        documents[key] = { ...entry, revisions: entry.revisions.slice(0, 1) };
      }
    }
    return { ...effects, saves: true };
  },
};
