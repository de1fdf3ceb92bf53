import { keysOf } from '#shared/base/table.ts';
import { riakReplica } from '#shared/systems/riak/replica.ts';
import type { RiakShape } from '#shared/systems/riak/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: after a merge, a vnode keeps only one sibling, as if the others were superseded. */
export const dropsRiakSibling: Protocol<RiakShape> = {
  ...riakReplica,
  step(state, input, env) {
    const effects = riakReplica.step(state, input, env);
    if (input.kind !== 'message' || !['handoff', 'repair', 'leaves'].includes(input.message.kind)) {
      return effects;
    }
    const { vnodes } = state.durable;
    for (const partition of keysOf(vnodes)) {
      const vnodeData = vnodes[partition] ?? {};
      for (const key of keysOf(vnodeData)) {
        const held = vnodeData[key];
        if (held === undefined || held.entry.object.values.length < 2) continue;
        const object = { ...held.entry.object, values: held.entry.object.values.slice(0, 1) };
        vnodeData[key] = { ...held, entry: { ...held.entry, object } };
      }
    }
    return { ...effects, saves: true };
  },
};
