import { keysOf } from '#shared/base/table.ts';
import { dynamoProtocol } from '#shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '#shared/systems/dynamo/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: when replicas synchronise, an owner keeps only one sibling. */
export const dropsSibling: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  step(state, input, env) {
    const effects = dynamoProtocol.step(state, input, env);
    if (input.kind !== 'message' || !['hand-off', 'repair', 'leaves'].includes(input.message.kind))
      return effects;
    const { data } = state.durable;
    for (const key of keysOf(data)) data[key] = (data[key] ?? []).slice(0, 1);
    return { ...effects, saves: true };
  },
};
