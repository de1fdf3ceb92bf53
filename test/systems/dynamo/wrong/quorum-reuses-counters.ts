import { dynamoProtocol } from '#shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '#shared/systems/dynamo/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: the write counters are not persisted, so they restart after a crash. */
export const reusesCounters: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  durable: (state) => ({ ...dynamoProtocol.durable(state), counters: {} }),
};
