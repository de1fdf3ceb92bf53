import { dynamoProtocol } from '#shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '#shared/systems/dynamo/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: acknowledges a write as soon as the coordinator has stored it. */
export const earlyAck: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  init: (config, durable) => dynamoProtocol.init({ ...config, knobs: { ...config.knobs, w: 1 } }, durable),
};
