import { keysOf } from '#shared/base/table.ts';
import { graft } from '#shared/data/revision-tree.ts';
import { couchDb } from '#shared/systems/couchdb/replica.ts';
import { documentAt } from '#shared/systems/couchdb/database.ts';
import type { CouchShape, CouchState, DocumentLeaf } from '#shared/systems/couchdb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

type Leaves = { [key: string]: readonly DocumentLeaf[] };

/** Deliberate bug: replicated revisions are treated like ordinary writes, so a conflicting branch is rejected. */
export const refusesBranches: Protocol<CouchShape> = {
  ...couchDb,
  step(state, input, env) {
    if (input.kind !== 'message' || input.message.kind !== 'documents') {
      return couchDb.step(state, input, env);
    }
    const leaves = withoutBranches(state, input.message.leaves);
    return couchDb.step(state, { ...input, message: { ...input.message, leaves } }, env);
  },
};

function withoutBranches(state: CouchState, leaves: Leaves): Leaves {
  const taken: Leaves = {};
  for (const key of keysOf(leaves)) {
    const here = documentAt(state, key);
    taken[key] = (leaves[key] ?? []).filter(
      (leaf) => here.length === 0 || graft(here, leaf).length === here.length,
    );
  }
  return taken;
}
