import { dynamoProtocol } from '../../../../shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '../../../../shared/systems/dynamo/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

/** Wrong: the counts of own writes are kept in memory only and start again after a crash. */
export const reusesCounters: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  durable: (state) => ({ ...dynamoProtocol.durable(state), counters: {} }),
};
