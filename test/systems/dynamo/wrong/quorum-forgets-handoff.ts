import { keysOf } from '#shared/base/table.ts';
import { ringOf } from '#shared/systems/dynamo/membership.ts';
import { dynamoProtocol } from '#shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '#shared/systems/dynamo/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: after a membership change, a node discards the keys that it no longer owns instead of handing them over. */
export const forgetsHandoff: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  step(state, input, env) {
    const { hints } = state.durable;
    const ring = ringOf(state);
    const kept = structuredClone(hints);
    const effects = dynamoProtocol.step(state, input, env);
    if (ringOf(state).join() === ring.join()) return effects;
    for (const owner of keysOf(hints)) delete hints[owner];
    for (const owner of keysOf(kept)) hints[owner] = kept[owner] ?? {};
    return { ...effects, saves: true };
  },
};
